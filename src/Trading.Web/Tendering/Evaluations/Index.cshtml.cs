using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Tendering.Evaluations;
using Trading.Application.Tendering.Report;
using Trading.Application.Tendering.Tasks;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Clearings;
using Trading.Grains.Collusion;
using Trading.Grains.Evaluations;
using Trading.Grains.Findings;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.Awards;
using Trading.Web.Tendering.BidEvidence;
using Trading.Web.Tendering.Consortia;
using Trading.Web.Tendering.Tasks;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>
/// The evaluation room (评标室): progress, the bids side by side, and the current stage's work. Members work here. The supervisor
/// observes and sees scores when the members do. The centre's staff see only progress.
/// </summary>
internal sealed class CommitteeModel(
    CurrentUserAccessor visitors, IGrainFactory grains, IPartyNames names, TimeProvider clock, CommitteeCandidatesQuery people, ReportAccess reports,
    MemberLocationMonitor locationMonitor, CommitteePresenceTracker attendance, IPartyIndex parties,
    PageLocalizer texts, AlertReader alertReader, BlindBidAnonymityCheck blindCheck,
    IBidCheckService bidChecks, ReviewFlagReader flags, IOpenedLotIndex openedLots, EvidenceQuery evidence)
    : TenderPage(grains, names, clock)
{
    /// <summary>The maximum number of bidder names listed under one hint to the committee.</summary>
    public const int NamesPerHint = 20;

    private static readonly ImmutableArray<Role> ObserverRoles = [Role.Supervisor, Role.Organisation, Role.Attestation];

    private static readonly ImmutableArray<Role> Roles = [Role.Expert, Role.Tenderee, .. ObserverRoles];

    /// <summary>
    /// Caches the hash that serves as each view's version, so that the same view instance is not hashed twice.
    /// </summary>
    private static readonly ConditionalWeakTable<EvaluationView, string> _versions = [];

    private readonly IGrainFactory _grains = grains;

    private IEnumerable<CommitteeSeat> _otherSeats = [];

    private Dictionary<(string Expert, string Bidder, string Item), Rational> _counted = [];

    public CurrentUser Visitor { get; private set; } = null!;

    /// <summary>
    /// The current user's role in the evaluation room. If the user has several roles, committee membership takes
    /// precedence.
    /// </summary>
    public Role Role { get; private set; }

    /// <summary>The visitor's view of the evaluation; null until there is a committee.</summary>
    public EvaluationView Room { get; private set; } = null!;

    /// <summary>Whether the visitor is a member who declared a conflict of interest and awaits replacement.</summary>
    public bool HasWithdrawn => Room.Seats.Any(seat => seat.Number == Room.Own && seat.HasWithdrawn);

    public bool IsChair => Room.Own is { } own && Room.Leader == own;

    public bool MayReplace => Role == Role.Organisation && Room.Stage != EvaluationStage.Completed;

    /// <summary>Whether a re-evaluation was ordered and its committee is not formed yet.</summary>
    public bool AwaitsReevaluation { get; private set; }

    /// <summary>
    /// The first scoring item, if bids are scored anonymously one item at a time (逐项暗评). Null if all items list the
    /// bids in the same order, or once bidder names are revealed.
    /// </summary>
    public ScoreItem? Item { get; private set; }

    public ImmutableArray<OpenTask> Tasks { get; private set; } = [];

    /// <summary>
    /// The check of the bidders' public credit records (信用查询); null if the current user is not involved in it.
    /// </summary>
    public CreditLookUpView? Credit { get; private set; }

    public ImmutableArray<EvaluationRoomHint> Hints { get; private set; } = [];

    /// <summary>What this page's bids show for the rows of the member's worksheet.</summary>
    public EvidenceTable Evidence { get; private set; } = EvidenceTable.Empty;

    public BlindBidWarnings BlindWarnings { get; private set; } = new([], 0);

    public ImmutableArray<EvaluationTaskForm> Cards { get; private set; } = [];

    /// <summary>The hints shown to the committee that the law lists as signs of collusion.</summary>
    public IEnumerable<EvaluationRoomHint> Signs => Hints.Where(hint => hint.IsStatutory);

    /// <summary>The highest valid price. In government procurement, the budget limits it too.</summary>
    public Money Ceiling => Rules.IsProcurement && Lot.Estimate < Terms!.Ceiling ? Lot.Estimate : Terms!.Ceiling;

    /// <summary>
    /// The bidders with files that automated bid checking could not read. This list is available as soon as bid
    /// checking has run once. Findings appear later, after the price coefficients are drawn and bid checking runs
    /// again.
    /// </summary>
    public ImmutableArray<PartyId> BiddersWithUnreadFiles =>
        [.. bidChecks.FailuresOf(Tender.Id, Lot.Id).Select(failure => failure.Bidder).OfType<PartyId>().Distinct()];

    /// <summary>What bid checking left for a person; known only to members, during the review.</summary>
    public UnexaminedContent Unexamined { get; private set; } = UnexaminedContent.Unknown;

    public ConsortiaTable Consortia => ConsortiaTable.Of(Lot.Opening, NameOf);

    /// <summary>The name under which the browser stores this visitor's drafts for this committee.</summary>
    public string DraftKey => $"evaluation {Tender.Id} {Lot.Id} {Visitor.Person.Certificate}";

    /// <summary>The possible replacement members; empty except for the department that replaces members.</summary>
    public ImmutableArray<CommitteeCandidate> People { get; private set; } = [];

    /// <summary>The filed report; null if there is none or the visitor cannot see scores yet.</summary>
    public ReportWithPartyNames? Report { get; private set; }

    /// <summary>The ranking and its calculation; null until the visitor may see scores.</summary>
    public MethodResult? Calculation { get; private set; }

    /// <summary>The bids on this page.</summary>
    public ListPage<MarkedBid> Bids => Request.PageOf(Room.Bids);

    /// <summary>The findings on this page. In a large lot, those that the visitor must still answer come first.</summary>
    public ListPage<ReportFinding> Findings => !Bids.IsPartial ? Request.PageOf(Room.Findings, size: int.MaxValue) : Request.PageOf(
        Room.Findings.OrderBy(one => one.Answer is not null || (one.Finding.Member ?? Room.Leader) != Room.Own)
            .ThenByDescending(one => one.Finding.Weight),
        "findings");

    public string Here => $"{LotAddress}/evaluation";

    public ImmutableArray<EvaluationProgressStep> Steps => EvaluationProgressStep.Of(Room, Terms, ProcurementMethodDefinition.Of(Rules).HasTalks);

    /// <summary>The time since the stage began. Always positive, so that it can be formatted.</summary>
    public TimeSpan Elapsed => TimeSpan.FromTicks(Math.Max(1, (Now - Room.Since).Ticks));

    /// <summary>All items of the score sheet, including automatically scored ones.</summary>
    public ImmutableArray<ScoreItem> Items => Terms?.Evaluation.Marking?.Items ?? [];

    /// <summary>
    /// A version token that changes whenever the current user's view or tasks change. The browser polls it to detect
    /// updates.
    /// </summary>
    public string Version { get; private set; } = "";

    /// <summary>
    /// A short hash of the current bids and evaluation round. It keeps the browser from reusing an earlier round's
    /// verdicts and open documents.
    /// </summary>
    public string Readable =>
        Digest.OfUtf8($"{Room.Began:O} {Room.HasDecidedFirst} {string.Join(' ', Room.Bids.Select(bid => bid.Bidder))}").ToString()[..8];

    /// <summary>
    /// Whether the rejections would leave so few bids that the committee must state whether there is still enough
    /// competition (评标委员会和评标方法暂行规定 第二十七条).
    /// </summary>
    public bool MustArgue => Room.Talks is { } talks
        ? ConformingCount < talks.Fewest
        : Room.Entering is not { IsEmpty: false } && !Pack.Check(EvaluationThresholdIds.CompetingBids, ConformingCount).IsKept;

    /// <summary>
    /// The corrections whose bidders let the deadline pass. Closing the review rejects these bids, but the room's view does
    /// not depend on the time and so does not list them.
    /// </summary>
    public IEnumerable<CorrectedBid> OverdueCorrections =>
        from bid in Room.Corrected
        let requests = Room.Clarifications.Where(one => one.IsVoid is null && one.Bidder == bid.Bidder && one.Corrected == bid.Price)
        where bid.Answer == CorrectionAnswer.None && requests.Any() && requests.All(one => one.Answer is not null || one.Until <= Now)
        select bid;

    private int ConformingCount => Room.Bids.Select(bid => bid.Bidder)
        .Except(Room.Rejections.Select(one => one.Bidder)).Except(OverdueCorrections.Select(bid => bid.Bidder)).Count();

    private EvaluationRulePack Pack => EvaluationRulePack.For(Rules.Kind);

    /// <summary>Returns 404 to unauthorised visitors, so that they cannot tell whether a committee exists.</summary>
    public async Task<IActionResult> OnGetAsync(string tender, string lot, string? part, CancellationToken cancellation)
    {
        Visitor = (await visitors.Find())!;
        if (!await Load(tender, lot, cancellation))
        {
            return NotFound();
        }

        // Record the committee member's location only on full page loads. Background refreshes prove nothing, because
        // they continue after the member has left the computer.
        foreach (var role in part is null ? Roles.Where(Visitor.Is) : [])
        {
            await locationMonitor.RecordLocation(HttpContext, Visitor.As(role), Tender.Id, Lot.Id);
        }

        // Live updates do not pass through MemberPresenceMiddleware.
        await (part == "progress" ? attendance.Refresh(Tender.Id, Lot.Id) : Task.CompletedTask);
        if (!await TryLoadRoom())
        {
            // There is no committee yet. Reveal this only to users in an observer role, and to former members who will
            // reconvene for a re-evaluation. Everyone else gets a 404.
            var former = await Grain.FormerCommittee(Lot.Id);
            AwaitsReevaluation = former is not null;
            return (Lot.Stage == LotStage.Evaluating && Visitor.Roles.Any(ObserverRoles.Contains) && Visitor.Serves(Tender.Centre))
                || (former is not null && Visitor.InEachRole.Any(former.Reconvenes)) ? Page() : NotFound();
        }

        Version = _versions.GetValue(Room, room => room.ToVersion().ToString()[..16])
            + Digest.OfUtf8(string.Join(
                ' ',
                Tasks.Select(task => $"{task.Command}{task.OtherLots?.Length}")
                    .Concat(Credit?.Bidders.Select(one => $"{one.Answer?.At:O}") ?? []))).ToString()[..8];
        var alerts = await alertReader.Read(openedLots.Find(Tender.Id, Lot.Id), cancellation);
        Hints = [.. CommitteeHints.Visible(Room, Role, alerts).Select(alert => EvaluationRoomHint.Of(Tender.Id, Room, alert, texts))];
        // To detect changes when the browser polls, compare only the deposits of the bids shown on this page.
        var deposits = Room.Stage == EvaluationStage.Review ? await DepositsOf(Bids.Items) : null;
        var standings = string.Join(' ', deposits?.Standings.Select(one => $"{one.State} {one.Paid}") ?? []);
        Version += Digest.OfUtf8($"{string.Concat(Hints.Select(hint => hint.Fact + hint.Alert.IsUnverified))} {standings}").ToString()[..8];
        BlindWarnings = await blindCheck.Of(this);
        Version += $"-{BlindWarnings.Files.Length}-{Math.Sign(BlindWarnings.Pending)}-{Room.Clarifications.Count(one => one.Until <= Now)}";
        await LoadEvidence(isShown: part is null or "room", cancellation);
        if (Room is { Own: not null, Stage: EvaluationStage.Review, HasComparedBids: true })
        {
            Unexamined = new(await bidChecks.SkippedChecksOf(Tender.Id, Lot.Id, cancellation));
            Version += Unexamined.Version;
        }

        await attendance.RecordPoll(Tender.Id, Room);
        await attendance.RecordPoll(Tender.Id, _otherSeats);
        // Ignore brief absences.
        Room = Room with { Signs = Room.Signs.RemoveAll(one => one.Rule == "member_absent_minutes" && Now - one.Since < SeatView.AwayAfter) };
        if (part == "progress")
        {
            return Partial("_Progress", this);
        }

        Item = Room.ByItem is null ? null : Room.Items!.Items[0];
        Room = await alertReader.AddTo(Tender.Id, Visitor.As(Role), Room, alerts);
        Room = (await flags.AddTo(Tender.Id, Room, alerts)).OfItem(Item?.Id);
        Deposits = await DepositsOf(Room.Bids);
        var showsCalculation = !Room.IsBarred() && (Terms?.OtherMethod is StepMethod || Room.Stage == EvaluationStage.Summary);
        var scored = showsCalculation ? await ScoresApi.Find(Grain, Lot.Id, [Visitor.As(Role)]) : null;
        Calculation = scored?.Rank();
        _counted = (Room.Report?.Result?.Marks ?? scored?.Marks ?? [])
            .GroupBy(mark => (mark.Expert, mark.Bidder, mark.Item)).ToDictionary(place => place.Key, place => place.First().Mark);
        People = MayReplace ? await FindReplacementCandidates(cancellation) : [];
        Report = Room.Report is null ? null : await reports.Read(HttpContext.ToReadContext(), Visitor.Person, Visitor.Roles, Tender.Id, Lot.Id);
        await LoadPartyNames(GetMentionedParties().Distinct(), cancellation);
        Cards = EvaluationTaskForm.Of(this, texts);
        // The document viewer is shown in frames.
        SecurityHeaders.AllowFrames(Response);
        if (Room.Own is not null)
        {
            SecurityHeaders.AllowCamera(Response);
        }

        return part == "marks" ? Partial("_Marks", this) : Page();
    }

    /// <summary>
    /// The bid deposit report (保证金缴纳情况). Null before the first bank statement. Also null during blind scoring, because
    /// the payers' names would reveal the bidders.
    /// </summary>
    public DepositReport? Deposits { get; private set; }

    /// <summary>
    /// Each bidder, with the companies that control it and the people that it named at the bid opening. Committee
    /// members use this list to decide whether to recuse themselves.
    /// </summary>
    public IEnumerable<(
        LotView Lot, PartyId Bidder, ImmutableArray<RowField> People, ImmutableArray<PartyId> Group,
        ImmutableArray<ConsortiumMember> Members)> Competitors =>
        from lot in DeclaredLots
        let fields = Tender.Documents!.Lots.First(terms => terms.Lot == lot.Id).OpeningList.Fields
        let texts = fields.Where(one => one.Kind == OpeningListFieldKind.Text).Select(one => one.Name).ToHashSet()
        from row in lot.Opening?.Rows ?? []
        select (lot, row.Bidder, row.Fields.Where(one => texts.Contains(one.Name)).ToImmutableArray(), ControllersOf(row.Bidder), row.Members ?? []);

    /// <summary>The lots that the member's declaration covers, beginning with this one.</summary>
    public IEnumerable<LotView> DeclaredLots =>
        LotsOf(Tasks.FirstOrDefault(task => task.Command == "declare_interest")?.OtherLots).Prepend(Lot);

    /// <summary>The other lots that this committee is evaluating.</summary>
    public IEnumerable<LotView> OtherLots => LotsOf(Room.OtherLots);

    /// <summary>Returns a bidder's name, or its number during blind scoring.</summary>
    public string BidderOf(PartyId bidder)
    {
        var at = Room.IsBlind ? Room.Bids.Select(bid => bid.Bidder).ToImmutableArray().IndexOf(bidder) : -1;
        return at < 0 ? NameOf(bidder) : texts["暗标 {0}", at + 1];
    }

    /// <summary>
    /// Returns the anonymous code that the current user saw for this bid during blind scoring. Returns null if there
    /// was no code, or if each criterion used a different one.
    /// </summary>
    public BlindCode? CodeOf(PartyId bidder) => Room.MarkedAs.FirstOrDefault(code => code.Bidder == bidder && code.Item is null);

    /// <summary>
    /// Returns a finding's text with bidder ids replaced by names. Affected bidders that the text does not mention are listed first.
    /// </summary>
    public string TextOf(EvaluationFinding finding)
    {
        var words = BidCheckFindings.TextOf(finding, texts.IsEnglish);
        var unmentioned = finding.Bidders.Where(bidder => !words.Contains(bidder.Value, StringComparison.Ordinal)).Select(BidderOf).ToArray();
        return (unmentioned.Length == 0 ? "" : $"{texts.ListBidders(unmentioned)} · ") + finding.Bidders.Aggregate(
            words, (text, bidder) => text.Replace(bidder.Value, BidderOf(bidder), StringComparison.Ordinal));
    }

    /// <summary>Returns an act's text, with the name or the blind number by which the room knows its bid.</summary>
    public string TextOf(MemberAct act) => Room.Bids.Select(bid => bid.Bidder).Concat(act.Bidder is { } bidder ? [bidder] : []).Aggregate(
        texts.IsEnglish ? act.English : act.Chinese, (text, one) => text.Replace(one.Value, BidderOf(one), StringComparison.Ordinal));

    /// <summary>The last question to a bidder about its price; null where there was none.</summary>
    public AskedClarification? PriceQuestionTo(PartyId bidder) =>
        Room.Clarifications.LastOrDefault(one => one is { IsVoid: null, AboutPrice: true } && one.Bidder == bidder);

    /// <summary>Returns the latest request for a bidder to accept its corrected price, if any.</summary>
    public AskedClarification? CorrectionQuestionTo(PartyId bidder) =>
        Room.Clarifications.LastOrDefault(one => one is { IsVoid: null, Corrected: not null } && one.Bidder == bidder
            && Room.Corrected.All(bid => bid.Bidder != bidder || bid.Price == one.Corrected));

    /// <summary>
    /// The bid price corrections that the committee can still confirm or decline, undecided ones first.
    /// </summary>
    public IEnumerable<CorrectedBid> Decidable => Room.Corrected.Concat(Room.Declined ?? [])
        .Where(bid => bid is not { IsConfirmed: true, Answer: CorrectionAnswer.Accepted }).OrderBy(bid => bid.IsConfirmed is not null);

    public IEnumerable<OpenMotion> MotionsOnCorrections => (Room.Motions ?? []).Where(one => one.Motion.Columns is null);

    /// <summary>The proposed bill mapping with the most votes; null if none is open.</summary>
    public OpenMotion? MotionOnMapping => Room.Motions?.FirstOrDefault(one => one.Motion.Columns is not null);

    /// <summary>
    /// Whether the bidder cannot yet be asked to accept its corrected price, because the lot's terms require the
    /// committee to confirm the correction first.
    /// </summary>
    public bool AwaitsDecision(CorrectedBid bid) => Terms?.RequiresAlertAnswers == true && bid.IsConfirmed is null;

    public string? AnswerTo(EvaluationRoomHint hint) => Room.Findings.FirstOrDefault(one => one.Finding.Id == hint.Alert.Id)?.Answer;

    /// <summary>Returns the text of a rejection ground from the law or the tender documents.</summary>
    public string GroundOf(string id) =>
        Pack.Grounds.Concat(Room.Grounds).Concat(Terms?.Review ?? []).FirstOrDefault(one => one.Id == id) is { } ground
            ? texts.IsEnglish ? ground.En ?? ground.Zh : ground.Zh : id;

    /// <summary>The visitor's scores that may be corrected.</summary>
    public IReadOnlyList<CorrectableScore> Correctable => field ??= [.. CorrectableScore.In(Room, Terms?.Evaluation.Marking)];

    public IReadOnlyList<ExpertMark> Challengeable => field ??= [.. CorrectableScore.Challengeable(this)];

    /// <summary>The corrected values that await the committee's vote, by the earlier score that still counts.</summary>
    public IReadOnlyDictionary<ExpertMark, Rational> UncountedCorrections =>
        field ??= Room.UncountedCorrections().ToDictionary(one => one.Vote.Score, one => one.Corrected);

    /// <summary>Returns the value that the ranking uses, which differs from a member's entry that was overruled.</summary>
    public Rational CountedValueOf(ExpertMark entry) =>
        _counted.TryGetValue((entry.Expert, entry.Bidder, entry.Item), out var counted) ? counted : entry.Mark;

    /// <summary>
    /// Returns the current user's score that a finding is about, if the user may correct it; otherwise null.
    /// </summary>
    public CorrectableScore? OwnScoreOf(EvaluationFinding finding) => Correctable.FirstOrDefault(one => one.Finding == finding.Id);

    /// <summary>
    /// Returns the total of the scores that count for each member and bid. Only criteria that members score themselves
    /// are included.
    /// </summary>
    public Dictionary<(string Member, string Bidder), Rational> OwnTotals()
    {
        var entered = Room.Marks.Select(mark => mark.Item).ToHashSet();
        var table = Terms!.Evaluation.Marking! with { Items = Items.RemoveAll(item => !entered.Contains(item.Id)) };
        table = table with { Sections = [.. table.Rows().Select(row => row.Section).OfType<ScoreSection>()] };
        return (
            from sheet in Room.Marks.Select(mark => mark with { Mark = CountedValueOf(mark) }).GroupBy(mark => mark.Expert)
            let complete = sheet.GroupBy(mark => mark.Bidder).Where(bid => bid.Count() == entered.Count).ToList()
            from bid in table.Combine([sheet.Key], [.. complete.Select(one => one.Key)], [.. complete.SelectMany(one => one)])
            select ((sheet.Key, bid.Bidder), bid.Technical + bid.Business)).ToDictionary();
    }

    /// <summary>Formats a score sheet entry, with its unit if it is a quantity.</summary>
    public string EntryOf(string item, Rational entry) => ScoreRuleDescription.FormatEntry(Items.First(one => one.Id == item), entry);

    /// <summary>Whether to render this bidder's individual scores: only if there are few scores or the visitor requested them.</summary>
    public bool ShowsScoresOf(string bidder) => Room.Marks.Length <= 50 * Room.Seats.Length || Request.Query["marks"] == bidder;

    /// <summary>Whether the committee is waiting for the current user to complete the given form.</summary>
    public bool IsDue(EvaluationTaskForm card) => card.Name == "credit" ? Credit!.IsAwaited : card.IsAct && !card.CanWait;

    public bool IsDue<TCommand>() => Tasks.Any(task => task.Command == GrainJson.NameOf(typeof(TCommand)));

    /// <summary>Returns a scoring item's label.</summary>
    public string ItemOf(string id) => Items.FirstOrDefault(item => item.Id == id)?.Label ?? id;

    /// <summary>Returns the eligible people who are not on the committee. Drawn experts, such as the next reserve, come first.</summary>
    private async Task<ImmutableArray<CommitteeCandidate>> FindReplacementCandidates(CancellationToken cancellation)
    {
        var members = (await _grains.GetGrain<ITenderGrain>(Tender.Id.Value).EvaluationDossier(Lot.Id))!.Members;
        return [.. (await people.Of(Tender, Lot.Id, Role, "更换评标委员会成员", cancellation))
            .Where(one => members.All(member => member.Certificate != one.Certificate))];
    }

    private async Task LoadEvidence(bool isShown, CancellationToken cancellation)
    {
        var bids = Room.Own is null || Room.IsBlind ? [] : Bids.Items;
        var requirements = Room.Stage == EvaluationStage.Review
            ? Room.Matrix?.Rows.Select(row => EvidenceRequirement.Of(row, Terms!)) ?? []
            : (IsDue<CommitSheet>() ? Room.Items?.Items ?? [] : []).Select(EvidenceRequirement.Of);
        await LoadPartyNames(bids.Select(bid => bid.Bidder), cancellation);
        Evidence = isShown ? await evidence.Read(this, Visitor, Role, bids, requirements) : Evidence;
        Version += isShown ? Evidence.Version : await evidence.VersionOf(this, bids, requirements);
    }

    private async Task<DepositReport?> DepositsOf(ImmutableArray<MarkedBid> bids) => Room.IsBlind || bids.IsEmpty ? null
        : await _grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(Tender.Id, Lot.Id)).Report([.. bids.Select(bid => bid.Bidder)]);

    private async Task<bool> TryLoadRoom()
    {
        var grain = _grains.GetGrain<ITenderGrain>(Tender.Id.Value);
        foreach (var role in Roles.Where(Visitor.Is))
        {
            if (await grain.EvaluationFor(Lot.Id, Visitor.As(role)) is { } room)
            {
                (Role, Room) = (role, room);
                var mine = room.IsBarred() ? null : await grain.ViewFor(Visitor.As(role));
                Tasks = [.. (mine?.Tasks ?? []).Where(task => task.Lot == Lot.Id)];
                _otherSeats = (mine?.Seats ?? []).Where(seat => room.OtherLots?.Contains(seat.Lot) == true);
                Credit = Room.Own is null ? null : mine?.Credit.FirstOrDefault(one => one.Lot == Lot.Id);
                return true;
            }
        }

        return false;
    }

    private IEnumerable<LotView> LotsOf(ImmutableArray<LotId>? ids) => Tender.Lots.Where(lot => ids?.Contains(lot.Id) == true);

    private ImmutableArray<PartyId> ControllersOf(PartyId bidder) => [.. parties.ControllersOf(bidder).Where(one => one != bidder)];

    private IEnumerable<PartyId> GetMentionedParties() =>
        (Room.Stage == EvaluationStage.Recusal ? Competitors.SelectMany(one => one.Group.Add(one.Bidder)) : [])
            .Concat(Room.Bids.Select(bid => bid.Bidder))
            .Concat(Room.Figures?.Select(one => one.Bidder).OfType<PartyId>() ?? [])
            .Concat(Calculation?.Bids.Select(bid => new PartyId(bid.Bidder)) ?? [])
            .Concat(Room.Demonstrations?.Select(one => one.Bidder) ?? [])
            .Concat(Room.Reevaluation?.Scope?.Bidders ?? [])
            .Concat(Room.Talks?.Suppliers.Select(one => one.Bidder) ?? [])
        .Concat(Room.Rejections.Select(one => one.Bidder))
            .Concat(Room.Clarifications.Select(one => one.Bidder))
        .Concat(Hints.SelectMany(hint => hint.Bidders).Select(one => one.Bidder))
            .Concat(Room.Findings.SelectMany(one => one.Finding.Bidders))
            .Concat(Room.Marks.Select(mark => new PartyId(mark.Bidder)));
}
