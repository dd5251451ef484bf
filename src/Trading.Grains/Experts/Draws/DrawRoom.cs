using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Experts;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Draws;

/// <summary>抽取室: the public view of a draw. It contains nothing that identifies an expert.</summary>
/// <param name="Parties">Each party's progress.</param>
/// <param name="Record">
/// The draw's statement in the draw/1 format; null until all parties have committed to their secrets.
/// </param>
/// <param name="List">SM3 of the sealed list.</param>
/// <param name="Opened">The parties that released key shares.</param>
public sealed record DrawRoom(
    DrawId Id,
    DrawTerms Terms,
    DrawStage Stage,
    DateTimeOffset OpenedAt,
    DateTimeOffset? CountersignedAt,
    PoolView? Pool,
    ImmutableArray<DrawPartyView> Parties,
    string? Record,
    Digest? Seed,
    ImmutableArray<int> Indices,
    ImmutableArray<int> Reserves,
    Digest? List,
    ImmutableArray<string> Opened,
    VoidDraw? Void)
{
    /// <summary>
    /// Counts of how many experts were called, how many accepted and how many will be absent. Null if the draw's
    /// experts are not notified by phone.
    /// </summary>
    public CallCount? Calls { get; init; }

    /// <summary>The trading centre that owns the draw; null for the installation's first centre.</summary>
    public CentreId? Centre { get; init; }

    /// <summary>The number of committee seats that are still vacant after all reserve experts were used.</summary>
    public int Missing { get; init; }

    /// <summary>
    /// The number of vacant committee seats for each specialty; null unless the draw covers several specialties.
    /// </summary>
    public ImmutableArray<DrawPart>? MissingParts { get; init; }

    /// <summary>
    /// Returns the number of committee seats that are still vacant for experts of the given specialty.
    /// </summary>
    public int MissingOf(string specialty) => MissingParts is { } parts ? parts.Where(part => part.Specialty == specialty).Sum(part => part.Take)
        : specialty == Terms.Specialty ? Missing : 0;

    /// <summary>The number of copies of the result sheet that were printed.</summary>
    public int Sheets { get; init; }

    /// <summary>The reason for a pending reprint request, if any.</summary>
    public string? Reprint { get; init; }

    /// <summary>The number of experts who were notified of the time and place.</summary>
    public int Told { get; init; }

    /// <summary>The number of experts who have checked in on site.</summary>
    public int CheckedIn { get; init; }

    /// <summary>
    /// The latest copy of the sealed letter (密封函) that lists the drawn experts. Null until a key-share holder submits a
    /// share for printing the letter.
    /// </summary>
    public LetterView? Letter { get; init; }

    /// <summary>
    /// 直接确定: the request to appoint experts directly instead of drawing them; null if there is no request or it was
    /// rejected.
    /// </summary>
    public AppointmentView? Appointment { get; init; }

    /// <summary>The reason for a cancellation request, if any.</summary>
    public string? Cancellation { get; init; }

    /// <summary>
    /// 暂停: identifies the official notice that suspends the tender, and with it this draw. Null if there is no
    /// suspension.
    /// </summary>
    public string? Held { get; init; }

    /// <summary>The service outages that affected the draw, oldest first; null if there were none.</summary>
    public ImmutableArray<ServiceOutage>? Outages { get; init; }

    /// <summary>Whether the meeting time passed during a suspension and must be rescheduled.</summary>
    public bool NeedsMeeting { get; init; }

    /// <summary>
    /// Whether this draw, voided because too few experts were eligible, may be repeated with the broader parent
    /// specialty.
    /// </summary>
    [JsonIgnore]
    public bool MayBeWidened =>
        Void?.Cause == DrawRules.PoolTooSmall
        && Terms is { Widening: null, Parts: null }
        && Expert.ParentOf(Terms.Specialty) is not null;

    public static DrawRoom? Of(Draw draw) => draw is not { Opened: { } opened, Terms: { } terms } ? null : new DrawRoom(
        draw.Id, terms, draw.Stage, opened.At, draw.Countersigned?.At,
        draw.Pool is { } pool ? new PoolView(pool.Size, pool.Root, pool.Excluded, pool.ExcludedRoot, pool.Unknown, pool.Own, pool.Parts) : null,
        [.. DrawParties.Names.Select((name, index) => DrawPartyView.Of(draw.Rounds, name, index + 1))],
        draw.Rounds.Record, draw.Places?.Seed, draw.Places?.Indices ?? [], draw.Places?.Reserves ?? [], draw.Sealed?.File,
        [.. draw.Halves.Keys.Select(keeper => DrawParties.Names[DrawKeyShareHolders.Parties[keeper - 1] - 1])],
        draw.Ended switch
        {
            RoundsVoided e => VoidDraw.Of(e, draw.Rounds),
            DrawEnded e => new VoidDraw(0, e.Cause, e.At, e.Reason) { Parts = e.Parts },
            _ => null,
        })
        {
            Centre = opened.Centre,
            Calls = draw.Contacts is null ? null : new CallCount(
                draw.Called.Count(), draw.Accepted.Count(), draw.Answers.Values.Count(answer => answer.Answer != SeatAnswer.Accepts))
            {
                Refused = draw.Refusals.Count(),
            },
            Missing = draw.Missing,
            MissingParts = draw.Missing == 0 || draw.Terms.Parts is null ? null : [.. draw.MissingParts],
            Sheets = draw.Sheet?.Number ?? 0,
            Reprint = draw.Reprint?.Reason,
            Told = draw.Reached.Count,
            CheckedIn = draw.CheckedIn.Count,
            Letter = LetterView.Of(draw.Copy),
            Appointment = draw.Appointment is { } asked ? new AppointmentView(asked.Case, asked.Article, asked.Reason, asked.At) : null,
            Cancellation = draw.Cancellation?.Reason,
            Held = draw.Holds.Values.FirstOrDefault()?.Notice,
            Outages = draw.Outages,
            NeedsMeeting = draw.NeedsMeeting,
        };
}

/// <summary>
/// A request to appoint experts directly (直接确定) instead of drawing them, with its statutory ground and reason. The
/// appointees are omitted, because this view is public.
/// </summary>
public sealed record AppointmentView(string Case, string Article, string Reason, DateTimeOffset AskedAt);

/// <summary>Progress in notifying the drawn experts (通知进度), as counts.</summary>
/// <param name="Called">The number of experts called so far, including reserves.</param>
public sealed record CallCount(int Called, int Accepted, int Absent)
{
    /// <summary>The number of absent experts who were recorded as declining or as not answering.</summary>
    public int Refused { get; init; }
}

/// <summary>The counts and Merkle roots of a draw's frozen candidate pool and of the excluded experts.</summary>
/// <param name="Unknown">
/// Earlier draws for the same committee whose experts could not be excluded from this pool; null if there are none.
/// </param>
/// <param name="Own">
/// If the draw was widened to a parent specialty, the number of candidates in the original specialty; otherwise null.
/// </param>
/// <param name="Parts">
/// For a draw of several specialties, one digit per candidate: the index of that candidate's specialty, as in
/// <see cref="PoolFrozen"/>.
/// </param>
public sealed record PoolView(
    int Size,
    Digest Root,
    int Excluded,
    Digest? ExcludedRoot,
    ImmutableArray<DrawId>? Unknown = null,
    int? Own = null,
    string? Parts = null);
