namespace Trading.Grains.Shell;

/// <summary>Refusals that the grain base class returns before any rule runs.</summary>
public static class CommonGrainRefusals
{
    public static readonly Refusal CommandIdReused = new(
        "CommandIdReused",
        "This command id was already used for a different request.",
        "该指令编号已用于其他内容。");
}
