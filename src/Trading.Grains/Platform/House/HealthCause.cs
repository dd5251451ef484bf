namespace Trading.Grains.House;

/// <summary>
/// The codes that say why a component is not good, where its name and state allow several causes. Each has a row in
/// <see cref="Manual"/>.
/// </summary>
public static class HealthCause
{
    public const string Manual = "docs/operations/recovery.md";

    public const string NotWritable = "not_writable";
    public const string LowSpace = "low_space";
    public const string Damaged = "damaged";
    public const string RolledBack = "rolled_back";
    public const string ActsLost = "acts_lost";
    public const string ReplicaDisconnected = "replica_disconnected";
    public const string ReplicaAsynchronous = "replica_asynchronous";
    public const string StepOverdue = "step_overdue";
    public const string LeaderUnreachable = "leader_unreachable";
    public const string NodeCutOff = "node_cut_off";
    public const string NodeCannotStore = "node_cannot_store";
}
