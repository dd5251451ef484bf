using System.Collections.Immutable;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>The items that a dossier can report as missing. Codes are permanent.</summary>
public static class DossierGaps
{
    public static readonly DossierGap Plan = new("plan", "招标计划");

    public static readonly DossierGap CheckIns = new("check-ins", "评委签到记录");

    public static readonly DossierGap Contract = new("contract", "合同文本");

    public static readonly DossierGap Bonds = new("bonds", "保证金凭证或者保函");

    public static readonly DossierGap Credit = new("credit", "投标人信用查询记录");

    public static readonly DossierGap AgencyCredit = new("agency-credit", "招标代理机构信用查询记录（留存的名称须含“信用”）");

    public static readonly DossierGap Sources = new("sources", "数据来源记录");

    public static readonly DossierGap Recordings = new("recordings", "开标、评标的录音录像");

    public static readonly DossierGap RecordingGaps = new("recording-gaps", "录音录像有缺失的时段");

    public static readonly DossierGap GuestRecordings = new("guest-recordings", "副场的录音录像清单");

    public static readonly DossierGap Record = new("record", "项目档案（全部标段归档之后补入）");

    public static readonly DossierGap Lost = new("lost", "有文件在存储中丢失或者损坏，请告知系统管理员");

    public static readonly DossierGap Ofd = new("ofd", "OFD 版式文件（转换程序没有给出）");

    public static readonly DossierGap Issued = new("issued", "有签章文书未能生成，请告知系统管理员");

    public static readonly DossierGap Unprinted = new("unprinted", "有材料篇幅过大，只收入其 XML 数据");

    public static readonly DossierGap Continued = new("continued", "材料过多，其余在下一册");

    public static ImmutableArray<DossierGap> All { get; } =
    [
        Plan, CheckIns, Contract, Bonds, Credit, AgencyCredit, Sources, Recordings, RecordingGaps, GuestRecordings,
        Record, Lost, Ofd, Issued, Unprinted, Continued,
    ];
}
