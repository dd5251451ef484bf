using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Application.Tendering.Evaluations;
using Trading.Evaluation.Scoring;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using TransactionKind = Trading.Grains.Law.TransactionKind;

namespace Trading.Application.Tendering.Report;

/// <summary>A report with the names of all parties that it mentions.</summary>
internal sealed partial record ReportWithPartyNames(ReportView View, ImmutableDictionary<PartyId, string> Names)
{
    public EvaluationMethod Method => View.Report.Method.Evaluation;

    public string LotAddress => $"/tenders/{View.Report.Basics.Tender}/lots/{View.Report.Basics.Lot}";

    /// <summary>The reader's role.</summary>
    public Role Reader { get; init; }

    public LotTerms? Terms { get; init; }

    /// <summary>The transaction kind, which determines the applicable law.</summary>
    public TransactionKind Kind { get; init; }

    /// <summary>The rejection grounds that the tender documents define.</summary>
    public ImmutableArray<ReviewGround>? OwnGrounds { get; init; }

    /// <summary>
    /// The committee members' personal names, as printed in the result notice. Without them, the tenderee's
    /// representative would appear under the name of the company.
    /// </summary>
    public ImmutableDictionary<int, string> Members { get; init; } = ImmutableDictionary<int, string>.Empty;

    /// <summary>The replaced members' personal names, by certificate.</summary>
    public Dictionary<Digest, string> FormerMembers { get; init; } = [];

    /// <summary>The committee's uses of automated assistance (机器辅助).</summary>
    public ImmutableArray<LanguageModelUsage> Help { get; init; } = [];

    /// <summary>
    /// The price deductions under procurement policies; empty for a report that a re-evaluation replaced.
    /// </summary>
    public ImmutableArray<PriceDeduction> Deductions { get; init; } = [];

    public MethodWording Wording { get; init; } = new();

    /// <summary>The accepted bids for which the ledger now shows no valid deposit.</summary>
    public ImmutableArray<DepositStanding> InvalidDeposits { get; init; } = [];

    public string NameOf(PartyId party) => Names[party];

    /// <summary>Puts the company's name before each credit code in a reason, such as that of a consortium member.</summary>
    public string WithNames(string reason) => CreditCodes().Replace(reason, code =>
        Names.GetValueOrDefault(new PartyId(code.Value)) is { } name && !reason.Contains(name, StringComparison.Ordinal) ? $"{name}（{code}）" : code.Value);

    [GeneratedRegex("[0-9A-Z]{18}")]
    public static partial Regex CreditCodes();

    public string NameOf(ReportMember member) => Members.GetValueOrDefault(member.Number, NameOf(member.Party));

    /// <summary>
    /// Whether the rejection comes from the purchaser's qualification check, which takes place before the committee is
    /// formed.
    /// </summary>
    public bool IsUnqualified(Rejection rejection) =>
        rejection.Grounds.Any(ground => EvaluationRulePack.For(Kind).IsQualification(ground.Ground, OwnGrounds));

    /// <summary>Returns a scoring item's label.</summary>
    public string ItemOf(string id) => Method.Marking?.Items.FirstOrDefault(item => item.Id == id)?.Label ?? id;

    /// <summary>Formats a score sheet entry, with its unit if it is a quantity.</summary>
    public string EntryOf(string item, Evaluation.Rational entry) =>
        ScoreRuleDescription.FormatEntry(Method.Marking!.Items.First(one => one.Id == item), entry);

    public ReportVoice SignOffOf(int member) => View.Voices.First(voice => voice.Member == member);

    /// <summary>Returns a finding's text in the reader's language, with bidder ids replaced by names.</summary>
    public string Describe(EvaluationFinding finding, bool isEnglish, Func<string[], string>? list = null)
    {
        var words = BidCheckFindings.TextOf(finding, isEnglish);
        // Always name the affected bidders, even if the text does not.
        var unmentioned = finding.Bidders.Where(bidder => !words.Contains(bidder.Value, StringComparison.Ordinal)).Select(NameOf).ToArray();
        return (unmentioned.Length == 0 ? "" : $"{list?.Invoke(unmentioned) ?? string.Join("、", unmentioned)} · ")
            + finding.Bidders.Aggregate(words, (text, bidder) => text.Replace(bidder.Value, NameOf(bidder), StringComparison.Ordinal));
    }
}

/// <summary>Guards evaluation reports. The tender's grain decides who may read them, and every access is logged.</summary>
internal sealed class ReportAccess(IGrainFactory grains, IPartyNames names, UserDirectory people, AccessLog accessLog, ILanguageModelUsageQuery modelUsage)
    : IPageQuery
{
    public static readonly RoleAccessRule Readers =
        RoleAccessRule.Of(Role.Expert, Role.Tenderee, Role.Agency, Role.Organisation, Role.Attestation, Role.Supervisor);

    /// <summary>Returns the report and logs the access; null if none of the person's roles may read it.</summary>
    public async Task<ReportWithPartyNames?> Read(
        ReadContext request,
        AuthenticatedUser person,
        ImmutableArray<Role> roles,
        TenderId tender,
        LotId lot,
        int? former = null)
    {
        if (await Find(person, roles, tender, lot, former) is not { } found)
        {
            return null;
        }

        await accessLog.Record(request, person, new AccessEvent.ContentViewed(
            found.Role, "report", tender.Value, lot.Value, found.View.ReportSm3) { At = default });
        var grain = grains.GetGrain<ITenderGrain>(tender.Value);
        var view = (await grain.View())!;
        var deposits = await grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(tender, lot))
            .Report([.. found.View.Report.Conforming.Select(bid => bid.Bidder)]);
        return new ReportWithPartyNames(found.View, await Names(found.View.Report, request.Aborted))
        {
            Reader = found.Role,
            Terms = view.Documents?.Lots.FirstOrDefault(terms => terms.Lot == lot),
            InvalidDeposits = deposits?.Standings.RemoveAll(one => one.State == DepositState.Valid) ?? [],
            Help = await modelUsage.UsedBy(tender, lot, found.View.Report.Basics.Formed, found.View.Voices.Min(voice => voice.SignedAt)),
            Deductions = former is null ? await grain.Deductions(lot) : [],
            Kind = view.Rules.Kind,
            Wording = MethodWordingFactory.Of(view.Rules, view.Documents!.Lots.Single(terms => terms.Lot == lot), view.LawParameters, found.View.Report.Result),
            OwnGrounds = view.Documents?.Lots.FirstOrDefault(terms => terms.Lot == lot)?.Review,
            Members = await MembersOf(found.View.Report, (await grain.EvaluationDossier(lot))?.Members ?? [], request.Aborted),
            FormerMembers = await FormerMembersOf(found.View, request.Aborted),
        };
    }

    /// <summary>
    /// Looks up members' names from the certificates under which they were appointed. A member who was later replaced is shown by
    /// party name.
    /// </summary>
    private async Task<ImmutableDictionary<int, string>> MembersOf(
        EvaluationReport report, ImmutableArray<CommitteeMember> seated, CancellationToken cancellation)
    {
        var found = ImmutableDictionary.CreateBuilder<int, string>();
        foreach (var member in report.Members)
        {
            if (seated.ElementAtOrDefault(member.Number - 1) is { } seat && seat.Party == member.Party
                && await NameOf(seat.Party, seat.Certificate, cancellation) is { } name)
            {
                found[member.Number] = name;
            }
        }

        return found.ToImmutable();
    }

    private async Task<Dictionary<Digest, string>> FormerMembersOf(ReportView view, CancellationToken cancellation)
    {
        var found = new Dictionary<Digest, string>();
        foreach (var member in view.FormerMembers ?? [])
        {
            found[member.Certificate] = await NameOf(member.Party, member.Certificate, cancellation) ?? member.Party.Value;
        }

        return found;
    }

    private async Task<string?> NameOf(PartyId party, Digest certificate, CancellationToken cancellation) =>
        (await people.View(party, cancellation))?.Certificates.FirstOrDefault(one => one.Id == certificate)?.Name;

    /// <summary>
    /// Whether the lot has an evaluation report that the user may read. Pages use this to decide whether to link to the
    /// report.
    /// </summary>
    public async Task<bool> MayRead(AuthenticatedUser person, ImmutableArray<Role> roles, TenderId tender, LotId lot) =>
        await Find(person, roles, tender, lot) is not null;

    private async Task<(Role Role, ReportView View)?> Find(AuthenticatedUser person, ImmutableArray<Role> roles, TenderId tender, LotId lot, int? former = null)
    {
        foreach (var role in roles.Intersect(Readers.Roles))
        {
            if (await grains.GetGrain<ITenderGrain>(tender.Value).ReportFor(lot, await people.ActorOf(person, role), former) is { } view)
            {
                return (role, view);
            }
        }

        return null;
    }

    private async Task<ImmutableDictionary<PartyId, string>> Names(EvaluationReport report, CancellationToken cancellation)
    {
        var found = ImmutableDictionary.CreateBuilder<PartyId, string>();
        foreach (var party in new[] { report.Basics.Tenderee, report.Basics.Agency ?? report.Basics.Tenderee }
            .Concat(report.Members.Select(member => member.Party))
            .Concat(report.Conforming.Select(bid => bid.Bidder))
            .Concat(report.Talks?.Suppliers.Select(one => one.Bidder) ?? [])
            .Concat(report.Rejections.Select(one => one.Bidder))
            .Concat(report.Credit?.Select(one => one.Answer.Bidder) ?? [])
            .Concat(report.Rejections.SelectMany(one => one.Grounds).SelectMany(ground => ground.Reasons)
                .SelectMany(reason => ReportWithPartyNames.CreditCodes().Matches(reason)).Select(code => new PartyId(code.Value)))
            .Concat(report.Result?.ScreenedOut ?? [])
            .Concat(report.Result?.Excluded ?? [])
            .Concat(report.Clarifications.Select(one => one.Bidder))
            .Concat(report.Minority?.Select(one => one.Bidder) ?? [])
            .Concat(report.Findings.SelectMany(one => one.Finding.Bidders)).Distinct())
        {
            found[party] = await names.NameOf(party, cancellation);
        }

        return found.ToImmutable();
    }
}
