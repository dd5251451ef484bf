namespace Trading.Grains.Law;

/// <summary>Converts instants to Beijing dates. The fixed offset UTC+8 makes results independent of the host.</summary>
public static class BeijingDay
{
    public static readonly TimeSpan Offset = TimeSpan.FromHours(8);

    /// <summary>The Beijing day that contains the instant; a day is half-open, [00:00, 24:00).</summary>
    public static DateOnly Of(DateTimeOffset instant) =>
        instant.UtcTicks > DateTimeOffset.MaxValue.UtcTicks - Offset.Ticks
            ? DateOnly.MaxValue
            : DateOnly.FromDateTime(new DateTime(instant.UtcTicks + Offset.Ticks));

    /// <summary>
    /// Returns 00:00 of the day, with offset +08:00. It is meant for dates from the year 2 onwards, because the
    /// earliest date cannot be represented with this offset.
    /// </summary>
    public static DateTimeOffset StartOf(DateOnly day) => new(day.ToDateTime(TimeOnly.MinValue), Offset);

    /// <summary>24:00 of the day: the first instant that no longer belongs to it.</summary>
    public static DateTimeOffset EndOf(DateOnly day) => StartOf(day.AddDays(1));

    [Obsolete("Use StartOf.")]
    public static DateTimeOffset Begins(DateOnly day) => StartOf(day);

    [Obsolete("Use EndOf.")]
    public static DateTimeOffset Ends(DateOnly day) => EndOf(day);
}
