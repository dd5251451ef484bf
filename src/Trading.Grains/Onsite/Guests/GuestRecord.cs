using System.Globalization;
using System.Text.Json;
using Trading.Grains.Law;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Guests;

/// <summary>Identifies a booking by both centres' addresses and the host's booking number.</summary>
/// <param name="Host">The host centre (主场), whose committee evaluates.</param>
/// <param name="Guest">The guest centre (副场), which provides the seats.</param>
/// <param name="Number">
/// The booking number: the Beijing date and twelve random hex digits, such as <c>20270323-5f0c9a1be274</c>. Being
/// random, it does not reveal how many bookings exist.
/// </param>
public sealed record RemoteBookingId(string Host, string Guest, string Number)
{
    public DateOnly Day() => DayOf(Number)!.Value;

    /// <summary>Returns a booking number's date; null if the number is invalid.</summary>
    public static DateOnly? DayOf(string? number) =>
        number is { Length: 21 } && number[8] == '-' && number[9..].All(char.IsAsciiHexDigitLower)
        && DateOnly.TryParseExact(
            number[..8], "yyyyMMdd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day.Year is >= 2000 and <= 2100
            ? day
            : null;

    public static string NumberOf(DateTimeOffset from, string randomHex) =>
        string.Create(CultureInfo.InvariantCulture, $"{BeijingDay.Of(from):yyyyMMdd}-{randomHex}");
}

/// <summary>
/// A message between two centres about a booking (docs/concepts/onsite/remote-evaluation.md). It never names a tender, tenderee or
/// person.
/// </summary>
public abstract record GuestRecord(RemoteBookingId Stay) : LineRecord
{
    internal static RecordField GuestLine { get; } = new("guest", "副场的地址", RecordForm.Origin);

    internal static RecordForm Fen { get; } = RecordForm.Number(0, OfferSeats.MostFen);

    private protected static RecordField[] HeaderFields { get; } =
        [
            new("host", "主场的地址", RecordForm.Origin),
            GuestLine,
            new("number", "预约号", new RecordForm("yyyyMMdd-12(0-9a-f)", word => RemoteBookingId.DayOf(word) is not null))
        ];

    /// <summary>
    /// Parses any of the four statements that two centres exchange about a seat booking. Returns null for invalid text.
    /// </summary>
    public static GuestRecord? TryParse(string? text) => SignedStatementVerifier.TryParse<GuestRecord>(text, whole => whole.Split(' ', 2)[0] switch
    {
        "booking/1" => BookingRecord.Parse(whole),
        "booked/1" => BookedRecord.Parse(whole),
        "arrival/1" => ArrivalRecord.Parse(whole),
        _ => HeldRecord.Parse(whole),
    });

    /// <summary>Truncates a time to milliseconds, the precision of records.</summary>
    public static DateTimeOffset Floor(DateTimeOffset at) => at.AddTicks(-(at.Ticks % TimeSpan.TicksPerMillisecond)).ToUniversalTime();

    internal static DateTimeOffset TimeOf(string word) => UtcTime.TryParse(word, out var time) ? time : throw new FormatException(word);

    private protected static string FormatEnum<T>(T value) where T : struct, Enum => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    private protected static T ParseEnum<T>(string word) where T : struct, Enum => Enum.GetValues<T>().Single(value => FormatEnum(value) == word);

    private protected static RemoteBookingId ReadBookingId(RecordGroup lines) => new(lines.Text("host"), lines.Text("guest"), lines.Text("number"));

    private protected LineWriter WriteHeader(LineWriter lines) => lines.Line("host", Stay.Host).Line("guest", Stay.Guest).Line("number", Stay.Number);
}
