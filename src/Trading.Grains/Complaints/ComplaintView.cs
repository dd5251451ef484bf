using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>
/// One user's view of a case. The authority sees everything; a party sees its own documents and the complaint.
/// </summary>
/// <param name="Notes">Possible defects, shown to the complainant and authority.</param>
/// <param name="Acts">The commands available to the user.</param>
public sealed record ComplaintView(
    ComplaintId Id, ComplaintStage Stage, ComplaintMatter Matter, PartyId? Complainant, DateTimeOffset ReceivedAt, LegalTime? FilingEnds,
    ImmutableArray<ComplaintNote> Notes, ImmutableArray<CasePaper> Papers, ImmutableArray<HeardParty> Heard, ImmutableArray<ComplaintClock> Clocks,
    CorrectionAsked? Correction, ComplaintRefused? Refused, ComplaintPassedOn? PassedOn, RulingIssued? Ruling, RulingServed? Served, RulingPublished? Published,
    ImmutableArray<ReviewNoted> Reviews, ImmutableArray<string> Acts)
{
    /// <summary>The tenderee's compliance report, or null.</summary>
    public RulingCarriedOut? CarriedOut { get; init; }

    /// <summary>The consortium members that must join before the complaint can be accepted; null if there are none.</summary>
    public ImmutableArray<PartyId>? AwaitedPartners { get; init; }

    /// <summary>
    /// The tests, appraisals and expert reviews in the case; empty unless the user is the authority, an auditor or a
    /// complainant.
    /// </summary>
    public ImmutableArray<Examination> Examinations { get; init; } = [];

    internal static ComplaintView? Of(Complaint complaint, Actor actor, WorkingCalendar calendar)
    {
        if (!complaint.IsOpenTo(actor))
        {
            return null;
        }

        var seesAll = complaint.IsAuthority(actor) || actor.Role == Role.Auditor;
        var isComplainant = complaint.IsComplainant(actor);
        // Hide the consortium's members from reception staff and other suppliers. If the bids were not opened in
        // public, they must not learn which companies bid together.
        var matter = seesAll || isComplainant || complaint.IsTenderee(actor) ? complaint.Matter! : complaint.Matter! with { Partners = null };
        return new ComplaintView(
            complaint.Id, complaint.Stage, matter, complaint.Complainant, complaint.Received!.Value,
            ComplaintTimeLimits.FilingEndsAt(complaint.Matter!, calendar),
            seesAll || isComplainant ? ComplaintDefectChecker.Of(complaint, calendar) : [],
            // A respondent sees the complaint and its corrections, but no other party's reply.
            [
                .. complaint.Papers.Where(paper =>
                    seesAll
                    || paper.By == actor.Party
                    || (paper.Kind is CasePaperKind.Letter or CasePaperKind.Scan or CasePaperKind.Correction
                        && actor.Role != Role.Reception))
            ],
            seesAll ? complaint.Heard : [.. complaint.Heard.Where(one => one.Party == actor.Party)],
            seesAll || isComplainant ? ComplaintTimeLimits.Running(complaint, calendar)
                : [.. ComplaintTimeLimits.Running(complaint, calendar).Where(one => one.Clock == ComplaintTimeLimitIds.Reply)],
            seesAll || isComplainant ? complaint.Correction : null, seesAll || isComplainant ? complaint.Refused : null,
            seesAll || isComplainant ? complaint.PassedOn : null,
            complaint.Ruling, complaint.Served, complaint.Published, complaint.Reviews, ComplaintRules.AvailableCommands(complaint, actor))
            {
                CarriedOut = complaint.CarriedOut,
                AwaitedPartners = matter.Partners is not null && complaint.AwaitedPartners() is { IsEmpty: false } awaited ? awaited : null,
                Examinations = seesAll || isComplainant ? complaint.Examinations : [],
            };
    }
}

/// <summary>A possible reason to decline a complaint; the authority decides.</summary>
public enum ComplaintNote
{
    /// <summary>The law requires a prior objection, and the complainant made none.</summary>
    NoObjection,

    /// <summary>
    /// The complaint may be premature: the complainant's earlier objection is unanswered, but there is still time to
    /// answer it.
    /// </summary>
    AnswerAwaited,

    /// <summary>
    /// The complaint is late on a literal reading of the law. However, courts extend a deadline that falls on a
    /// weekend, and with that extension it is on time.
    /// </summary>
    PerhapsLate,

    /// <summary>The complaint was filed after the statutory deadline.</summary>
    Late,

    /// <summary>The letter is anonymous, so it is treated as a tip-off rather than a complaint.</summary>
    Anonymous,
}

/// <summary>
/// Finds possible reasons to decline a complaint, such as late filing. Also works on a draft that is not yet signed.
/// </summary>
public static class ComplaintDefectChecker
{
    /// <param name="at">The effective filing time.</param>
    public static ImmutableArray<ComplaintNote> Of(ComplaintMatter matter, DateTimeOffset at, WorkingCalendar calendar)
    {
        var notes = ImmutableArray.CreateBuilder<ComplaintNote>();
        if (matter.Objection is null && ComplaintRulePack.For(matter.Kind).ObjectsFirst.Contains(matter.Subject.ToString(), StringComparer.OrdinalIgnoreCase))
        {
            notes.Add(ComplaintNote.NoObjection);
        }

        if (matter is { Objection: not null, AnsweredAt: null, AnswerDue: { } due } && BeijingDay.Of(at) <= due)
        {
            notes.Add(ComplaintNote.AnswerAwaited);
        }

        if (ComplaintTimeLimits.Filing(matter, calendar) is { IsKept: true, Before: { } before, Tolerated: var tolerated } && at >= before)
        {
            notes.Add(at < tolerated ? ComplaintNote.PerhapsLate : ComplaintNote.Late);
        }

        return notes.ToImmutable();
    }

    /// <summary>
    /// Returns a filed complaint's possible defects. The postmark determines whether a letter is on time (政府采购质疑和投诉办法
    /// 第四十二条).
    /// </summary>
    internal static ImmutableArray<ComplaintNote> Of(Complaint complaint, WorkingCalendar calendar) => complaint.IsAnonymous ? [ComplaintNote.Anonymous]
        : Of(complaint.Matter!, complaint.PostedOn is { } day ? BeijingDay.StartOf(day) : complaint.Received!.Value, calendar);
}
