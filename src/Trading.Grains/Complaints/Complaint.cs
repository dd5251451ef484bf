using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Complaints;

/// <summary>
/// The state of a complaint. Only the parties and the authority can see it until the decision is published.
/// </summary>
public sealed record Complaint(ComplaintId Id)
{
    /// <summary>The subject of the complaint; null until it is filed.</summary>
    public ComplaintMatter? Matter { get; init; }

    /// <summary>The complaining party; null before filing, or if the letter names no registered party.</summary>
    public PartyId? Complainant { get; init; }

    /// <summary>
    /// The time at which the authority received the complaint, from which the authority's time limits run.
    /// </summary>
    public DateTimeOffset? Received { get; init; }

    /// <summary>The filing date of a complaint submitted on paper; null for a complaint signed online.</summary>
    public DateOnly? PostedOn { get; init; }

    /// <summary>
    /// The digest of the complaint letter. A letter about several lots opens one case per lot, and this digest links
    /// those cases.
    /// </summary>
    public Digest? Letter { get; init; }

    /// <summary>The consortium members that have joined the complaint; null until one does.</summary>
    public ImmutableArray<PartyId>? Joined { get; init; }

    public bool IsAnonymous { get; init; }

    /// <summary>All documents and notes, oldest first.</summary>
    public ImmutableArray<CasePaper> Papers { get; init; } = [];

    /// <summary>The authority's request to correct the complaint (补正), or null. Only one is permitted.</summary>
    public CorrectionAsked? Correction { get; init; }

    public DateTimeOffset? CorrectedAt { get; init; }

    public ComplaintAccepted? Accepted { get; init; }

    public ComplaintRefused? Refused { get; init; }

    public ComplaintPassedOn? PassedOn { get; init; }

    /// <summary>The parties that were sent a copy of the complaint and asked to reply.</summary>
    public ImmutableArray<HeardParty> Heard { get; init; } = [];

    /// <summary>Tests, appraisals and expert reviews, which pause the statutory time limit.</summary>
    public ImmutableArray<Examination> Examinations { get; init; } = [];

    public ComplaintWithdrawn? Withdrawn { get; init; }

    /// <summary>
    /// Whether a withdrawal closed the case automatically (政府采购法实施条例 第五十七条). In construction tenders, the authority
    /// decides whether a withdrawal closes it.
    /// </summary>
    public bool IsEnded { get; init; }

    public RulingIssued? Ruling { get; init; }

    public RulingServed? Served { get; init; }

    public RulingPublished? Published { get; init; }

    /// <summary>The tenderee's report that it carried out the decision (执行处理决定), or null.</summary>
    public RulingCarriedOut? CarriedOut { get; init; }

    /// <summary>Whether the authority ordered remedies that the tenderee has not yet reported as carried out.</summary>
    public bool IsOutstanding => Ruling?.Orders is { IsEmpty: false } && CarriedOut is null;

    /// <summary>The recorded administrative reviews (行政复议) and lawsuits (行政诉讼).</summary>
    public ImmutableArray<ReviewNoted> Reviews { get; init; } = [];

    public ComplaintStage Stage
    {
        get
        {
            if (IsAnonymous)
            {
                return ComplaintStage.Clue;
            }

            if (Published is not null)
            {
                return ComplaintStage.Published;
            }

            if (Ruling is not null)
            {
                return ComplaintStage.Decided;
            }

            if (Refused is not null)
            {
                return ComplaintStage.Refused;
            }

            if (PassedOn is not null)
            {
                return ComplaintStage.PassedOn;
            }

            if (IsEnded)
            {
                return ComplaintStage.Withdrawn;
            }

            if (Examinations is [.., { EndedAt: null }])
            {
                return ComplaintStage.Examining;
            }

            if (Accepted is not null)
            {
                return ComplaintStage.Investigating;
            }

            if (Correction is not null && CorrectedAt is null)
            {
                return ComplaintStage.Correcting;
            }

            return ComplaintStage.Reviewing;
        }
    }

    /// <summary>Whether the user is a supervisor at the authority that decides the complaint.</summary>
    public bool IsAuthority(Actor actor) =>
        actor.Role == Role.Supervisor
        && (Matter?.Authority is { } authority ? authority == actor.Party : actor.Serves(Matter?.Centre));

    /// <summary>
    /// Whether the given user can access the complaint. Users without access cannot even learn that it exists until the
    /// decision is published.
    /// </summary>
    public bool IsOpenTo(Actor actor) => Matter is not null && (
        IsAuthority(actor) || actor.Role == Role.Auditor
        || IsComplainant(actor)
        || (Heard.Any(one => one.Party == actor.Party) && actor.Role is Role.Tenderee or Role.Agency or Role.Bidder)
        || (Ruling?.Orders is { IsEmpty: false } && IsTenderee(actor))
        || (actor.Role == Role.Reception && Papers is [{ Kind: CasePaperKind.Scan, By: var by }, ..] && by == actor.Party));

    /// <summary>Whether the caller filed the complaint, or is a consortium member that must sign it too.</summary>
    internal bool IsComplainant(Actor actor) =>
        actor.Role == Role.Bidder && (Complainant == actor.Party || Matter?.Partners?.Contains(actor.Party) == true);

    /// <summary>
    /// Returns the consortium members that have yet to join the complaint. Empty for a paper complaint, on which the
    /// authority checks the members' company seals itself.
    /// </summary>
    internal ImmutableArray<PartyId> AwaitedPartners() => PostedOn is not null ? [] : [.. (Matter?.Partners ?? []).Except(Joined ?? [])];

    internal bool IsTenderee(Actor actor) => Matter is { } matter
        && ((actor.Role == Role.Tenderee && actor.Party == matter.Tenderee) || (actor.Role == Role.Agency && actor.Party == matter.Agency));

    internal Complaint Add(CasePaper paper) => this with { Papers = Papers.Add(paper) };
}

/// <summary>A case document or note.</summary>
/// <param name="By">The author; null if the sender is unregistered.</param>
/// <param name="Paragraphs">The document's text; in a complaint letter, the allegations.</param>
/// <param name="Requests">The remedies that a complaint letter requests; empty for other documents.</param>
/// <param name="Statement">The signed text; null unless signed online.</param>
public sealed record CasePaper(
    CasePaperKind Kind, PartyId? By, DateTimeOffset At, ImmutableArray<string> Paragraphs, ImmutableArray<string> Requests, ImmutableArray<AnsweredFile> Files,
    SignedText? Statement);

public enum CasePaperKind
{
    /// <summary>The complaint letter (投诉书), signed online.</summary>
    Letter,

    /// <summary>A scanned paper letter (来函).</summary>
    Scan,

    /// <summary>A correction of the complaint (补正材料).</summary>
    Correction,

    /// <summary>A party's reply and evidence (答复与证据).</summary>
    Reply,

    /// <summary>The withdrawal of the complaint (撤回投诉).</summary>
    Withdrawal,

    /// <summary>The authority's note of an investigation or hearing (调查取证、质证).</summary>
    Note,
}

/// <summary>A party that was asked to reply to the complaint.</summary>
/// <param name="StatedAt">The time of the first reply, or null.</param>
public sealed record HeardParty(PartyId Party, DateTimeOffset AskedAt, DateTimeOffset? StatedAt);

/// <summary>A test, appraisal or expert review in a complaint case.</summary>
/// <param name="EndedAt">The time at which the examination ended; null while it is in progress.</param>
public sealed record Examination(ExaminationBegun Begun, DateTimeOffset? EndedAt);
