using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Identity;
using Trading.Web.Rooms;
using Trading.Web.Tendering;

namespace Trading.Web.Bidder;

/// <summary>A party's own questions and written objections in one tender, and what became of them, and what a committee asked it. Nobody else sees this page.</summary>
internal sealed class EnquiriesModel(IGrainFactory grains, IPartyNames names, TimeProvider clock, Visitors visitors)
    : TenderPage(grains, names, clock)
{
    private readonly IGrainFactory _grains = grains;

    public Visitor Visitor { get; private set; } = null!;

    public ImmutableArray<OwnEnquiry> Own { get; private set; } = [];

    /// <summary>What committees asked this party, with its answers.</summary>
    public ImmutableArray<OwnClarification> Clarifications { get; private set; } = [];

    public async Task<IActionResult> OnGetAsync(string tender, CancellationToken cancellation)
    {
        if (!await Load(tender, lot: null, cancellation))
        {
            return NotFound();
        }

        Visitor = (await visitors.Find())!;
        var mine = await _grains.GetGrain<ITenderGrain>(Tender.Id.Value).ViewFor(Visitor.As(Role.Bidder));
        (Own, Clarifications) = (mine?.OwnEnquiries ?? [], mine?.Clarifications ?? []);
        return Page();
    }

    /// <summary>Whether questions are taken now; the rule compares again at the moment of the act.</summary>
    public bool MayAsk => IsOffered && (Tender.Enquiries.QuestionsUntil is { } until ? Now < (until.TakenUntil ?? until.At)
        : IsProcured && Tender.Lots.Any(lot => lot.Stage != LotStage.RecordClosed));

    /// <summary>Government procurement hears 质疑 of every step, and its answers have times of their own.</summary>
    public bool IsProcured => !Rules.PausesForObjections;

    public bool MayObject => IsOffered && Tender.Enquiries.ObjectionsUntil is { } until && Now < (until.TakenUntil ?? until.At);

    /// <summary>The lots that can be objected to now, in what, and until when.</summary>
    public IEnumerable<(LotView Lot, ImmutableArray<ObjectionSubject> Subjects, LegalTime? Until)> Heard =>
        from lot in Tender.Lots
        let subjects = SubjectsOf(lot)
        let until = lot.Stage == LotStage.Failed ? lot.FailureObjectionsUntil : lot.Result?.ObjectionsUntil ?? lot.FailureObjectionsUntil
        where MayBid(Visitor) && subjects.Length > 0 && (until is null || Now < (until.TakenUntil ?? until.At))
        select (lot, subjects, until);

    public bool NeedsKey => MayObject || Heard.Any();

    private ImmutableArray<ObjectionSubject> SubjectsOf(LotView lot) => lot.Stage switch
    {
        LotStage.CandidatesPublished or LotStage.Awarded when lot.Result?.Until is not null => IsProcured ? [ObjectionSubject.Result, ObjectionSubject.Process] : [ObjectionSubject.Result],
        LotStage.Failed or LotStage.Shortlisted when IsProcured => [ObjectionSubject.Result, ObjectionSubject.Process],
        LotStage.Opened or LotStage.Evaluating or LotStage.Evaluated when IsProcured => [ObjectionSubject.Process],
        _ => [],
    };

    public AnsweredView? AnswerTo(OwnEnquiry own) => Tender.Enquiries.Answers
        .FirstOrDefault(answer => answer.Number == own.AnsweredIn)?.Items
        .FirstOrDefault(item => item.Enquiry == own.Enquiry && item.Number == own.Number);

    private bool IsOffered => MayBid(Visitor) && Tender.Schedule is { } schedule && Now >= schedule.SaleFrom;
}
