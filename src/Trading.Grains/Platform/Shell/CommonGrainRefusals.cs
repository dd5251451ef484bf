namespace Trading.Grains.Shell;

/// <summary>Refusals that the grain base class returns before any rule runs.</summary>
public static class CommonGrainRefusals
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal CommandIdReused = Declare.Conflict(
        "This command id was already used for a different request.", "该指令编号已用于其他内容。", advice: Next.StartStepAgain);
}
