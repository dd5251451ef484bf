using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

[Act("记录中断开始", "Records the start of an outage, so that a restart does not lose it.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record BeginOutage(OutageCause Cause, DateTimeOffset Since) : OutageCommand
{
    internal override Decision<OutageEvent> Decide(OutageRegister register, CommandEnvelope<OutageCommand> act) =>
        new OutageBegan(Cause, Since) { At = act.ReceivedAt, By = act.Actor };
}

[Title("系统中断开始", "Outage started")]
public sealed record OutageBegan(OutageCause Cause, DateTimeOffset Since) : OutageEvent
{
    internal override OutageRegister Evolve(OutageRegister register) => register with { Ongoing = this };
}

[Act("登记系统中断", "Records an outage that the server detected, once it has ended.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record RecordOutage(ServiceOutage Outage) : OutageCommand
{
    internal override Decision<OutageEvent> Decide(OutageRegister register, CommandEnvelope<OutageCommand> act) =>
        new OutageRecorded(register.NextNumber, Outage) { At = act.ReceivedAt, By = act.Actor };
}

[Title("登记系统中断", "Outage recorded")]
public sealed record OutageRecorded(int Number, ServiceOutage Outage) : OutageEvent
{
    internal override OutageRegister Evolve(OutageRegister register)
    {
        var listed = register with
        {
            Recent = [this, .. register.Recent.Take(OutageRegister.RecentLimit - 1)],
            Pending = register.Pending.Add(this),
        };
        return Outage.Cause == OutageCause.Reported ? listed with { Report = null }
            : listed with { Ongoing = null, RecoveredAt = Outage.Until };
    }
}

[Act("中断处理完毕", "Records that an outage has reached every running procedure.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record SettleOutage(int Number) : OutageCommand
{
    internal override Decision<OutageEvent> Decide(OutageRegister register, CommandEnvelope<OutageCommand> act) =>
        new OutageSettled(Number) { At = act.ReceivedAt, By = act.Actor };
}

[Title("中断处理完毕", "Outage applied to all procedures")]
public sealed record OutageSettled(int Number) : OutageEvent
{
    internal override OutageRegister Evolve(OutageRegister register) =>
        register with { Pending = register.Pending.RemoveAll(one => one.Number == Number) };
}
