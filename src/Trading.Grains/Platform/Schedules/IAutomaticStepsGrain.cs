namespace Trading.Grains.Schedules;

/// <summary>A procedure with steps that the system takes when their time has come.</summary>
internal interface IAutomaticStepsGrain : IGrainWithStringKey
{
    /// <summary>
    /// Returns the earliest time at which an automatic step may be due; null if none can be until the next event. A
    /// time that has passed means that the rules allow the step now. A held or suspended step is not due.
    /// </summary>
    [AlwaysInterleave]
    Task<DateTimeOffset?> NextStepDue();
}
