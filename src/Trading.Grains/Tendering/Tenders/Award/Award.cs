using System.Collections.Immutable;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Evaluation and award of one lot.</summary>
public sealed record Award
{
    /// <summary>The pause of a period for objections that an outage took from the bidders, or null.</summary>
    public ProcedurePause? ObjectionPause { get; init; }

    /// <summary>When the period for objections last started again, or null.</summary>
    public DateTimeOffset? ObjectionsResumedAt { get; init; }

    public EvaluationCompleted? Completed { get; init; }

    /// <summary>
    /// The purchaser's latest confirmation of the winner; null until the winner is confirmed, and in views that do not
    /// disclose it.
    /// </summary>
    public WinnerConfirmed? Confirmed { get; init; }

    public CandidatesPublished? Published { get; init; }

    /// <summary>When this evaluation's candidates were first published.</summary>
    public DateTimeOffset? FirstPublishedAt { get; init; }

    /// <summary>
    /// The full list of candidates, kept when the public notice names only the winner; otherwise null.
    /// </summary>
    public WinnerDetermined? Determined { get; init; }

    /// <summary>The tie-break draw, which is held only if the law requires one.</summary>
    public TieDraw Draw { get; init; } = new();

    /// <summary>The award panel, while its decision is in progress.</summary>
    public AwardPanel? Panel { get; init; }

    /// <summary>
    /// The award panel's decision. It is cleared if the winner that the panel chose is later passed over.
    /// </summary>
    public AwardDecided? Decided { get; init; }

    /// <summary>The candidates that were passed over, oldest first.</summary>
    public ImmutableArray<CandidatePassedOver> PassedOver { get; init; } = [];

    public LotAwarded? Awarded { get; init; }

    /// <summary>The winner that the agency proposed; null if it proposed none.</summary>
    public PartyId? Prepared { get; init; }

    /// <summary>The shortlist; null if the lot has none or it is withheld.</summary>
    public ShortlistDetermined? Shortlist { get; init; }

    /// <summary>The notification of the shortlist result; null until it is sent.</summary>
    public ShortlistNotified? Notified { get; init; }

    /// <summary>Whether a bidder was awarded the lot and later passed over.</summary>
    public bool HasLostWinner { get; init; }

    /// <summary>The contract's signing date; null until it is signed, online or on paper.</summary>
    public ContractNoted? Contract { get; init; }

    /// <summary>The cancellation or termination of the contract, or null.</summary>
    public ContractEndNoted? ContractEnd { get; init; }

    /// <summary>The authority's latest decision to let the contract stand, or null.</summary>
    public ContractKept? Kept { get; init; }

    /// <summary>The contract's draft and online signatures; null until it is drafted.</summary>
    public ContractSigning? Signing { get; init; }

    /// <summary>The contract's filing with the finance department; null until it is recorded, and for works.</summary>
    public ContractFilingNoted? Filing { get; init; }

    /// <summary>The submission of the written report to the authority; null until it is recorded.</summary>
    public WrittenReportNoted? Report { get; init; }

    /// <summary>The reason for archiving the lot without a contract, or null.</summary>
    public string? NoContract { get; init; }

    /// <summary>The recorded refunds of bid bonds.</summary>
    public ImmutableArray<RefundNoted> Refunds { get; init; } = [];
}
