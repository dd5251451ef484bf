using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.AwardModel;

/// <summary>
/// One tender per method, played once through the real rules until both its lots are evaluated. Lot 1 has five bidders,
/// of whom the last leaves any talks; lot 2 has the minimum of three. One bid on each lot comes from a consortium.
/// </summary>
internal static class EvaluatedTenders
{
    public static readonly ImmutableArray<string> Methods =
        [
            "works", "works-invited", "procurement", "quotation", "negotiation", "consultation", "single-source", "framework",
            "works+panel", "works+panel+cascade", "works+limit+screening", "procurement+cascade+rate+reserved", "negotiation+limit+rate",
        ];

    public static readonly ImmutableArray<LotId> Lots = [new("1"), new("2")];
    public static readonly Money Deposit = Money.FromYuan(100_000);
    public static readonly Person Partner = Cast.Make("测试成员公司", Cast.Code(901));

    private static readonly PolicyRecord Policy = Terms.Policy with { Lots = [.. Lots.Select(lot => lot.Value)] };
    private static readonly ConcurrentDictionary<(string, int), Lazy<Play>> Prepared = new();

    public static Play Of(string method, int rules) => Prepared.GetOrAdd((method, rules), _ => new(() => Prepare(method, rules))).Value;

    public static bool IsWorks(string method) => method.StartsWith("works", StringComparison.Ordinal);

    public static ImmutableArray<Person> BiddersOf(string method, LotId lot) =>
        Cast.Bidders[..(method == "single-source" ? 1 : lot == Lots[0] ? 5 : 3)];

    /// <summary>The bidder that leads a consortium with <see cref="Partner"/>.</summary>
    public static Person LeaderOf(LotId lot) => Cast.Bidders[Lots.IndexOf(lot)];

    /// <summary>Forms the committee of the play's lot and takes it through to the signed report.</summary>
    public static Play Evaluate(Play play)
    {
        var (plan, lot) = (MethodPlan.Of(play.State), Lists.LotOf(play));
        var panel = Panel.Form(play, plan.HasPublicOpening ? 5 : 3, isCleared: lot.Cleared is null, hasRepresentative: plan.HasTalks)
            .Begins().Reviews().Closes();
        if (plan.HasTalks && lot.Former.IsEmpty)
        {
            panel = (lot.Bids.Count == 5 ? panel.Leaves(4) : panel).Offers([.. Enumerable.Range(0, Math.Min(4, lot.Bids.Count)).Select(PriceOf)]);
        }

        return (panel.Stage == EvaluationStage.Scoring ? panel.Marks() : panel).Reports().Play;
    }

    private static long PriceOf(int bidder) => 5_000_000 + (bidder * 110_000);

    /// <summary>Publishes two lots and opens the given opening lists, one for each bidder of the cast in turn.</summary>
    public static Play Opened(
        string method, TenderDocuments documents, Func<LotTerms, JsonElement[]> listsOf, bool hasConsortia, int rules = LawInForce.CurrentRules)
    {
        var reception = Cast.Reception.As(Role.Reception);
        var play = (Play.Empty with { Law = LawInForce.OfRelease with { Rules = rules } })
            .When(reception, Terms.Registration with
            {
                RulePack = $"{method}/2026",
                StateControlled = method == "works",
                Lots = [.. Lots.Select(lot => new LotPlan(lot, $"标段{lot}", Money.FromYuan(6_000_000)))],
            })
            .When(reception, Stages.HandOver(Cast.Reception, Department.Reception, Department.Organisation));
        play = EachLot(play, one => Invite(one, method)).At(Terms.Published)
            .When(Stages.Host, Terms.Publish(documents, Policy, Terms.Schedule with { Documents = Notice.DigestOf(documents), SaleTo = Terms.Deadline }))
            .At(Terms.SaleFrom);
        var lists = documents.Lots.ToDictionary(terms => terms.Lot, listsOf);
        play = EachLot(play, one => Cast.Bidders[..lists[one.Lot].Length].Aggregate(one, Submit));
        return EachLot(EachLot(play, Stages.Close), one => lists[one.Lot] is [] ? one : Open(one, lists[one.Lot], hasConsortia));
    }

    /// <summary>A variant is a method, followed by its optional terms after plus signs.</summary>
    private static Play Prepare(string variant, int rules)
    {
        var options = variant.Split('+');
        var method = options[0];
        var terms = OptionalTerms.WithFields((options.Contains("reserved") ? Options.Reserved : TermsOf(method)) with
        {
            Bond = method == "framework" ? Money.Zero : Deposit,
            Decision = options.Contains("panel") ? Voting.Terms : null,
            Screening = options.Contains("screening") ? new ScreeningRule(ScreeningMethod.Lowest, 3, 3, 3) : null,
            Pricing = options.Contains("rate") ? Options.Rate(PriceForm.PercentOff, 10_000_000) : null,
        });
        var documents = Terms.Documents with
        {
            Lots = [.. Lots.Select(lot => terms with { Lot = lot })],
            LotLimit = options.Contains("limit") ? new LotLimit(1, Lots, AfterDropOut.OthersStand)
                : options.Contains("cascade") ? new LotLimit(1, Lots, AfterDropOut.Cascade) : null,
        };
        return EachLot(Opened(method, documents, ListsOf, hasConsortia: true, rules), Evaluate);

        JsonElement[] ListsOf(LotTerms lot) => [.. BiddersOf(method, lot.Lot).Select((_, n) => Options.List(lot, PriceOf(n)))];
    }

    public static Play EachLot(Play play, Func<Play, Play> step) => Lots.Aggregate(play, (one, lot) => step(one with { Lot = lot }));

    private static LotTerms TermsOf(string method) => method switch
    {
        _ when IsWorks(method) => Terms.LotTerms with { Ceiling = Money.FromYuan(6_000_000) },
        "negotiation" => Talking.Lowest,
        "consultation" => Talking.Composite(),
        "single-source" => Quotations.LotTerms with { TieRule = null },
        _ => Quotations.LotTerms,
    };

    private static Play Invite(Play play, string method) => method switch
    {
        "works-invited" => play.When(Lists.Tenderee, new ListInvitees(play.Lot, InviteeSource.Chosen, Lists.Of(0, 1, 2, 3, 4))),
        "single-source" => play.When(Lists.Tenderee, new StateSource(
            play.Lot, new(SourceGround.Unforeseeable, "紧急抢修。", Cast.Bidders[0].Party, "测试投标人1公司", "测试路一号", "采购人 000-1"))),
        _ => play,
    };

    private static Play Submit(Play play, Person bidder)
    {
        ImmutableArray<SealedPart> parts =
        [
            .. Policy.Parts.Select(part =>
                Bids.Seal(bidder, part, 1, Bids.Request(bidder, part, 1) with { Lot = play.Lot.Value, Opening = Policy.Sm3() }).Part),
        ];
        var usual = Bids.Statement(bidder, 1, parts: parts);
        var statement = new SubmitRecord(
            false, Terms.Id.Value, play.Lot.Value, bidder.Party.Value, 1, Policy.Sm3(), play.State.Notice!.DocumentsSm3, usual.Parts,
            [bidder.Encrypt.Id], play.Now);
        return play.When(bidder.As(Role.Bidder), new SubmitBid(play.Lot, bidder.Signs(statement), parts, bidder.Pem, [bidder.EncryptPem]));
    }

    private static Play Open(Play play, JsonElement[] lists, bool hasConsortium)
    {
        var (lot, leader) = (play.Lot, LeaderOf(play.Lot));
        var agreement = ConsortiumAgreement.Of(new ConsortiumRecord(
            Terms.Id.Value, lot.Value,
            [new(leader.Party.Value, leader.Sign.CommonName, 60, "道路"), new(Partner.Party.Value, Partner.Sign.CommonName, 40, "照明")],
            Terms.SaleFrom)).With(leader.SignKey, leader.Sign).With(Partner.SignKey, Partner.Sign);
        play = Enumerable.Range(0, lists.Length).Aggregate(Stages.Begin(play), (one, n) => one.When(Stages.B(n), Stages.Release(one, n)));
        play = Stages.Shut(play.When(Stages.Host, new CloseWindow(lot)));
        play = play.When(Stages.C(1), Stages.ReleaseShares(play, 1)).When(Stages.C(3), Stages.ReleaseShares(play, 3));
        var verdicts = Stages.Verdicts(play);
        play = play.When(Actor.Platform, verdicts with
        {
            Verdicts =
            [
                .. verdicts.Verdicts.Select((verdict, n) => verdict with
                {
                    Agreement = hasConsortium && verdict.Bidder == leader.Party ? FoundAgreement.Of(agreement.ToFile(), _ => true) : null,
                    OpeningList = lists[n],
                }),
            ],
        });
        play = ConfirmationRules.NeedsDraw(Lists.LotOf(play)) ? Stages.Draw(play) : play;
        play = play.When(Stages.Host, Stages.ConfirmBy(play, Cast.Host)).When(Cast.Officer.As(Role.Attestation), Stages.ConfirmBy(play, Cast.Officer));
        return QualificationRules.IsOfPurchaser(play.State) ? Lists.Checked(play) : play;
    }
}
