namespace Trading.Web.Portal.Departments;

/// <summary>How near a due time is.</summary>
internal enum Urgency
{
    /// <summary>There is no deadline.</summary>
    None,

    Later,

    /// <summary>A day or less is left.</summary>
    Soon,

    /// <summary>The deadline has passed.</summary>
    Overdue,
}

/// <summary>A due time as a queue shows it.</summary>
internal sealed record DueTime(DateTimeOffset At, Urgency Urgency, DateTimeOffset Now)
{
    private static readonly TimeSpan DueSoonWindow = TimeSpan.FromDays(1);

    /// <summary>Whether the step becomes possible at this time, instead of overdue.</summary>
    public bool IsEarliest { get; init; }

    /// <summary>Returns a deadline's urgency. Deadlines are exclusive, so one is overdue from its exact time.</summary>
    public static Urgency UrgencyOf(DateTimeOffset? due, DateTimeOffset now) => (due - now) switch
    {
        null => Urgency.None,
        { Ticks: <= 0 } => Urgency.Overdue,
        { } left => left <= DueSoonWindow ? Urgency.Soon : Urgency.Later,
    };
}
