using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Draws;

namespace Trading.Grains.Draws;

/// <summary>
/// The state of a random draw of evaluation experts. The result depends only on the candidate pool, which is frozen
/// first, and on secrets from three parties, each committed before any is revealed. The drawn names stay encrypted
/// until the unsealing time.
/// </summary>
public sealed record Draw(DrawId Id)
{
    public DrawOpened? Opened { get; init; }

    public DrawCountersigned? Countersigned { get; init; }

    public PoolFrozen? Pool { get; init; }

    public PoolEscrowed? Escrow { get; init; }

    /// <summary>The number of times that the frozen candidate pool was lost from memory in a server restart.</summary>
    public int PoolLosses { get; init; }

    /// <summary>
    /// The people who have supplied their key share to decrypt <see cref="Escrow"/>, the backup of the draw's candidate
    /// list. Null unless that list was lost from memory and has to be recovered.
    /// </summary>
    public ImmutableSortedSet<int>? PoolShares { get; init; }

    /// <summary>The participants, by party number.</summary>
    public ImmutableSortedDictionary<int, PartyJoined> Joined { get; init; } = ImmutableSortedDictionary<int, PartyJoined>.Empty;

    public DrawRounds Rounds { get; init; } = new();

    public PlacesDrawn? Places { get; init; }

    public NamesSealed? Sealed { get; init; }

    /// <summary>
    /// The pool positions of drawn experts who are skipped and not called, because they share an employer with an
    /// expert drawn earlier.
    /// </summary>
    public ImmutableArray<int> PassedOver { get; init; } = [];

    public ContactsSealed? Contacts { get; init; }

    /// <summary>
    /// The notification sent to each drawn expert, keyed by the expert's position in the candidate pool. The
    /// notification starts the expert's time to reply.
    /// </summary>
    public ImmutableSortedDictionary<int, SeatTold> Told { get; init; } = ImmutableSortedDictionary<int, SeatTold>.Empty;

    /// <summary>The experts' replies, by pool position. An expert who accepted can still cancel later.</summary>
    public ImmutableSortedDictionary<int, SeatAnswered> Answers { get; init; } = ImmutableSortedDictionary<int, SeatAnswered>.Empty;

    /// <summary>
    /// The pool positions of all experts who were ever notified of the time and place (已通知), whatever their reply.
    /// </summary>
    public ImmutableSortedSet<int> Reached { get; init; } = [];

    /// <summary>The pool positions of the experts who were later notified not to attend.</summary>
    public ImmutableSortedSet<int> Dismissed { get; init; } = [];

    /// <summary>The number of unanswered phone calls to each expert, by pool position.</summary>
    public ImmutableSortedDictionary<int, int> Tries { get; init; } = ImmutableSortedDictionary<int, int>.Empty;

    /// <summary>The pool positions of the experts who were reminded of the meeting.</summary>
    public ImmutableSortedSet<int> Reminded { get; init; } = [];

    /// <summary>The experts' check-ins, keyed by each expert's index in the draw's list of candidates.</summary>
    public ImmutableSortedDictionary<int, ExpertCheckedIn> CheckedIn { get; init; } = ImmutableSortedDictionary<int, ExpertCheckedIn>.Empty;

    /// <summary>
    /// The encrypted content of the sealed letter (密封函) that lists the drawn experts; null in draws made before sealed
    /// letters were introduced.
    /// </summary>
    public LetterSealed? Letter { get; init; }

    /// <summary>
    /// The latest printout of the sealed letter (密封函) that lists the drawn experts; null if no printout has been
    /// started.
    /// </summary>
    public LetterCopy? Copy { get; init; }

    /// <summary>
    /// 直接确定: the pending or approved request for direct appointment; null if there is none or it was rejected.
    /// </summary>
    public AppointmentAsked? Appointment { get; init; }

    /// <summary>A cancellation request awaiting the other key-share holder, if any.</summary>
    public CancellationAsked? Cancellation { get; init; }

    /// <summary>The most recently printed result sheet of the draw; null if none has been printed.</summary>
    public SheetPrinted? Sheet { get; init; }

    /// <summary>
    /// A pending request to reprint the draw's result sheet, if any. The centre or the supervisor has made it, and the
    /// other has yet to agree.
    /// </summary>
    public ReprintAsked? Reprint { get; init; }

    /// <summary>The released key shares, by holder.</summary>
    public ImmutableSortedDictionary<int, HalfReleased> Halves { get; init; } = ImmutableSortedDictionary<int, HalfReleased>.Empty;

    public NamesUnsealed? Unsealed { get; init; }

    /// <summary>暂停: the tender's suspensions that currently block the draw, keyed by suspension number.</summary>
    public ImmutableSortedDictionary<int, DrawHeld> Holds { get; init; } = ImmutableSortedDictionary<int, DrawHeld>.Empty;

    /// <summary>When the draw last resumed after a suspension, if ever.</summary>
    public DateTimeOffset? ResumedAt { get; init; }

    /// <summary>The service outages that affected the draw, oldest first; null if there were none.</summary>
    public ImmutableArray<ServiceOutage>? Outages { get; init; }

    /// <summary>The latest outage that stopped the time limits, or null.</summary>
    public RecordedOutage? Paused { get; init; }

    /// <summary>
    /// Whether the meeting time passed during a suspension. No expert is notified until it is rescheduled.
    /// </summary>
    public bool NeedsMeeting => Ended is null && Holds.IsEmpty && Terms?.Meeting <= ResumedAt;

    /// <summary>The event that voided the draw, if any.</summary>
    public DrawEvent? Ended { get; init; }

    /// <summary>The draw's terms; null until the draw is opened.</summary>
    public DrawTerms? Terms => Opened?.Terms;

    public DrawStage Stage
    {
        get
        {
            if (Ended is not null)
            {
                return DrawStage.Void;
            }

            if (Countersigned is null)
            {
                return DrawStage.Countersigning;
            }

            if (Pool is null)
            {
                return DrawStage.Freezing;
            }

            if (Places is null)
            {
                return DrawStage.Rounds;
            }

            if (Sealed is null)
            {
                return DrawStage.Sealing;
            }

            if (Unsealed is null)
            {
                return DrawStage.Sealed;
            }

            return DrawStage.Unsealed;
        }
    }

    /// <summary>
    /// The pool positions of the experts drawn as committee members and as reserves. Read this only after the positions
    /// have been drawn.
    /// </summary>
    [JsonIgnore]
    public DrawOutcome Outcome => new(Places!.Indices, Places.Reserves);

    /// <summary>The drawn experts' positions in the candidate pool, grouped by specialty.</summary>
    [JsonIgnore]
    public ImmutableArray<DrawGroup> Groups => Places is null ? [] : DrawGroup.Of(Terms!, Places.Indices, Places.Reserves);

    /// <summary>
    /// The pool positions of the experts to phone, strictly in the order drawn. For each specialty, these are the
    /// experts drawn for its seats, plus one reserve for each expert who will not attend.
    /// </summary>
    public IEnumerable<int> Called => Groups.SelectMany(CalledOf);

    private IEnumerable<int> CalledOf(DrawGroup group)
    {
        var order = group.Seats.Concat(group.Reserves).Except(PassedOver).ToList();
        return order.Take(group.Seats.Length + order.Count(place => Answers.GetValueOrDefault(place) is { Answer: not SeatAnswer.Accepts }));
    }

    /// <summary>
    /// The experts who are invited to serve but have not replied. Each is identified by position in the candidate pool.
    /// </summary>
    public IEnumerable<int> Waiting => Ended is not null || !Holds.IsEmpty || NeedsMeeting ? [] : Called.Where(place => !Answers.ContainsKey(place));

    /// <summary>
    /// The pool positions of the experts who were invited but are no longer to attend, and have not been told so yet.
    /// Experts who declined are excluded, and so are those whom another committee expects at that time.
    /// </summary>
    public IEnumerable<int> ToDismiss => Reached.Except(Dismissed).Where(place => Answers.GetValueOrDefault(place)?.Answer is var answer
        && Answers.GetValueOrDefault(place)?.SitsElsewhere != true
        && answer != SeatAnswer.Declines && (Ended is not null || answer is SeatAnswer.Recused or SeatAnswer.DrawnBefore));

    /// <summary>The notified experts who have not replied, with their deadlines.</summary>
    public IEnumerable<AwaitedAnswer> Awaited =>
        Waiting.Where(Told.ContainsKey).Select(place => new AwaitedAnswer(place, Told[place].At + DrawRules.AnswerTime));

    /// <summary>
    /// Returns the experts' replies that the notifier can still undo, with the deadline for undoing each. A reply
    /// cannot be undone once the reserve who replaces that expert has been notified.
    /// </summary>
    public IEnumerable<AwaitedAnswer> Undoable(DateTimeOffset now) =>
        from answer in Ended is null ? Answers.Values : []
        where answer.By.Role == Role.Notifier && now < answer.At + DrawRules.UndoTime
        let before = this with { Answers = Answers.Remove(answer.Place) }
        where !Called.Except(before.Called).Any(Reached.Contains)
        select new AwaitedAnswer(answer.Place, answer.At + DrawRules.UndoTime);

    /// <summary>The replies that cost an expert the seat, although only the notifier knows what happened.</summary>
    internal IEnumerable<SeatAnswered> Refusals =>
        Answers.Values.Where(one => one.Answer is SeatAnswer.Declines or SeatAnswer.Silent);

    /// <summary>The experts who agreed to serve, as indexes into the draw's candidate pool.</summary>
    public IEnumerable<int> Accepted => Called.Where(place => Answers.GetValueOrDefault(place)?.Answer == SeatAnswer.Accepts);

    /// <summary>
    /// The pool positions of the experts who sit on the committee. These are the experts who accepted or, if the draw
    /// has no phone notification, the experts drawn.
    /// </summary>
    public IEnumerable<int> Seated => Contacts is null ? Expected : Accepted;

    /// <summary>
    /// The details of the experts who sit on the committee, as recorded when the candidate pool was frozen. Empty until
    /// the list of names is decrypted.
    /// </summary>
    public IEnumerable<ExpertEntry> SeatedExperts =>
        (Ended is null ? Unsealed?.Names?.Names ?? [] : []).Where(name => Seated.Contains(name.Index)).Select(name => ExpertEntry.Parse(name.Entry));

    /// <summary>
    /// The experts who were asked to serve and have either accepted or not yet replied, as indexes into the draw's
    /// candidate pool.
    /// </summary>
    private IEnumerable<int> Expected => Called.Where(IsExpected);

    private bool IsExpected(int place) => Answers.GetValueOrDefault(place)?.Answer is null or SeatAnswer.Accepts;

    /// <summary>
    /// The number of seats left vacant after all reserves were used. They need a supplementary draw (补充抽取).
    /// </summary>
    public int Missing => MissingParts.Sum(part => part.Take);

    /// <summary>The vacant seats by specialty.</summary>
    [JsonIgnore]
    public IEnumerable<DrawPart> MissingParts => Sealed is null || Ended is not null ? [] :
        from one in Groups
        let free = one.Seats.Length - CalledOf(one).Count(IsExpected)
        where free > 0
        select one.Part with { Take = free };

    public static Draw Evolve(Draw draw, DrawEvent @event) => @event switch
    {
        DrawOpened e => draw with { Opened = e },
        DrawCountersigned e => draw with { Countersigned = e },
        PoolFrozen e => draw with { Pool = e },
        PoolEscrowed e => draw with { Escrow = e },
        PoolLost => PoolLost.Evolve(draw),
        PoolShareReleased e => draw with { PoolShares = draw.PoolShares?.Add(e.Keeper) },
        PartyJoined e => draw with { Joined = draw.Joined.SetItem(e.Party, e) },
        RoundsVoided e => draw with { Ended = e },
        RoundEvent e => draw with { Rounds = DrawRounds.Evolve(draw.Rounds, e) },
        PlacesDrawn e => draw with { Places = e },
        NamesSealed e => draw with { Sealed = e },
        PlacesPassedOver e => draw with { PassedOver = e.Places },
        ContactsSealed e => draw with { Contacts = e },
        SeatTold e => draw with { Told = draw.Told.SetItem(e.Place, e), Reached = draw.Reached.Add(e.Place) },
        SeatAnswered e => draw with
        {
            Answers = draw.Answers.SetItem(e.Place, e),
            Reached = e.Answer is SeatAnswer.Accepts or SeatAnswer.Declines ? draw.Reached.Add(e.Place) : draw.Reached,
        },
        SeatTried e => draw with { Tries = draw.Tries.SetItem(e.Place, draw.Tries.GetValueOrDefault(e.Place) + 1) },
        AnswerUndone e => draw with { Answers = draw.Answers.Remove(e.Place), Tries = draw.Tries.Remove(e.Place) },
        SeatReminded e => draw with { Reminded = draw.Reminded.Add(e.Place) },
        ExpertCheckedIn e => draw with { CheckedIn = draw.CheckedIn.SetItem(e.Place, e) },
        LetterSealed e => draw with { Letter = e },
        LetterHalfSent e => draw with { Copy = SealedPrintingRules.ApplyApproval(draw.Copy, new(e.Number, e.Printer, e.Reason), e.Keeper, e.Envelope) },
        LetterNoted e => draw with { Copy = SealedPrintingRules.ApplyStep(draw.Copy, e) },
        SeatDismissed e => draw with { Dismissed = draw.Dismissed.Add(e.Place) },
        AppointmentAsked e => draw with { Appointment = e },
        AppointmentRefused => draw with { Appointment = null },
        CancellationAsked e => draw with { Cancellation = e },
        SheetPrinted e => draw with { Sheet = e, Reprint = null },
        ReprintAsked e => draw with { Reprint = e },
        HalfReleased e => draw with { Halves = draw.Halves.SetItem(e.Keeper, e) },
        NamesUnsealed e => draw with { Unsealed = e },
        DrawEnded e => draw with { Ended = e },
        DrawHeld e => draw with { Holds = draw.Holds.SetItem(e.Stop, e) },
        DrawResumed e => draw.Resume(e),
        DrawInterrupted e => e.Evolve(draw),
        DrawResumptionAnnounced e => e.Evolve(draw),
        MeetingMoved e => draw.Move(e.Meeting),
        _ => draw,
    };

    private Draw Resume(DrawResumed e)
    {
        var holds = Holds.Remove(e.Stop);
        var start = e.Pause is not null || Paused is { AwaitsResumption: true } ? PausedClock.Origin : e.At;
        return !holds.IsEmpty ? this with { Holds = holds } : this with
        {
            Holds = holds, ResumedAt = e.At, Rounds = Rounds.Resume(start), Paused = e.Pause?.AsOutage(e.At) ?? Paused,
            Told = Told.ToImmutableSortedDictionary(one => one.Key, one => one.Value with { At = Answers.ContainsKey(one.Key) ? e.At : start }),
        };
    }

    private Draw Move(DateTimeOffset meeting) => this with
    {
        Opened = Opened is { } opened ? opened with { Terms = opened.Terms with { Meeting = meeting } } : null,
        Told = Told.Clear(), Tries = Tries.Clear(), Reminded = Reminded.Clear(),
        Answers = Answers.RemoveRange(Answers.Where(one => one.Value.Answer == SeatAnswer.Accepts).Select(one => one.Key)),
    };
}
