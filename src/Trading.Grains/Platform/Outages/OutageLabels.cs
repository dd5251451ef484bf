namespace Trading.Grains.Outages;

public static class OutageLabels
{
    public static (string Chinese, string English) Of(ServiceOutage outage) => outage switch
    {
        { IsProven: true } =>
            ("回执证明这段时间办理的事项已丢失", "a receipt proves that this period's actions are lost"),
        { IsRestore: true } =>
            ("数据库从备份恢复或者回退，这段时间办理的事项已丢失", "database restored from a backup or rolled back; this period's actions are lost"),
        _ => Of(outage.Cause),
    };

    public static (string Chinese, string English) Of(OutageCause cause) => cause switch
    {
        OutageCause.Down => ("服务器停止运行", "server not running"),
        OutageCause.Frozen => ("服务器无响应", "server not responding"),
        OutageCause.Store => ("数据库或存储故障", "database or storage failure"),
        OutageCause.SigningKey => ("中心签名密钥或证书不可用", "signing key or certificate unusable"),
        OutageCause.Clock => ("系统时钟异常", "system clock not trusted"),
        OutageCause.Session => ("等待恢复开标会话", "opening session closed"),
        _ => ("交易中心报告的故障", "reported by the centre"),
    };
}
