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
/// Builds a test tender with two lots by sending commands through the product's rules, from publishing the notice to
/// completing the evaluation.
/// </summary>
internal static class EvaluatedTenderBuilder
{
    public static readonly ImmutableArray<LotId> Lots = [new("1"), new("2")];
    public static readonly Money Deposit = Money.FromYuan(100_000);
    public static readonly TestPerson Partner = TestParticipants.Make("测试成员公司", TestParticipants.Code(901));

    public static bool IsWorks(string method) => method.StartsWith("works", StringComparison.Ordinal);

    /// <summary>The bidder that leads a consortium with <see cref="Partner"/>.</summary>
    public static TestPerson LeaderOf(LotId lot) => TestParticipants.Bidders[Lots.IndexOf(lot)];

    /// <summary>
    /// Forms an evaluation committee for the scenario's current lot, and runs the evaluation until the report is
    /// signed.
    /// </summary>
    public static TenderScenario Evaluate(TenderScenario scenario)
    {
        var (plan, lot) = (ProcurementMethodDefinition.Of(scenario.State), ShortlistScenarios.LotOf(scenario));
        var panel = CommitteeScenario.Form(scenario, plan.HasPublicOpening ? 5 : 3, isCleared: lot.Cleared is null, hasRepresentative: plan.HasTalks)
            .DeclareAndElectChair().SubmitReview().EndReview();
        if (plan.HasTalks && lot.Former.IsEmpty)
        {
            panel = (lot.Bids.Count == 5 ? panel.WithdrawSupplier(4) : panel).RunToFinalOffers([.. Enumerable.Range(0, Math.Min(4, lot.Bids.Count)).Select(PriceOf)]);
        }

        return (panel.Stage == EvaluationStage.Scoring ? panel.ScoreAll() : panel).CompleteReport().Play;
    }

    private static long PriceOf(int bidder) => 5_000_000 + (bidder * 110_000);

    /// <summary>
    /// Publishes a tender with two lots, then submits and opens the bids. Each price summary (开标一览表) that
    /// <c>listsOf</c> returns for a lot becomes the bid of the next test bidder.
    /// </summary>
    public static TenderScenario Opened(
        string method, TenderDocuments documents, Func<LotTerms, JsonElement[]> listsOf, bool hasConsortia, int rules = LawInForce.CurrentRules)
    {
        var scenario = Published(method, documents, rules).At(TestTenderTerms.SaleFrom);
        var lists = documents.Lots.ToDictionary(terms => terms.Lot, listsOf);
        scenario = EachLot(scenario, one => TestParticipants.Bidders[..lists[one.Lot].Length].Aggregate(one, Submit));
        return EachLot(EachLot(scenario, TenderStageFixture.Close), one => lists[one.Lot] is [] ? one : Open(one, n => lists[one.Lot][n], hasConsortia));
    }

    public static TenderScenario Published(string method, TenderDocuments documents, int rules)
    {
        var policy = TestTenderTerms.Policy with { Lots = [.. Lots.Select(lot => lot.Value)], Parts = NoticeTermsValidator.PartsOf(documents) };
        var reception = TestParticipants.Reception.As(Role.Reception);
        var scenario = (TenderScenario.Empty with { Law = LawInForce.OfRelease with { Rules = rules } })
            .When(reception, TestTenderTerms.Registration with
            {
                RulePack = $"{method}/2026",
                StateControlled = IsWorks(method),
                Lots = [.. Lots.Select(lot => new LotPlan(lot, $"标段{lot}", Money.FromYuan(6_000_000)))],
            })
            .When(reception, TenderStageFixture.HandOver(TestParticipants.Reception, Department.Reception, Department.Organisation));
        return EachLot(scenario, one => Invite(one, method)).At(TestTenderTerms.Published)
            .When(TenderStageFixture.Host, TestTenderTerms.Publish(documents, policy, TestTenderTerms.Schedule with { Documents = Notice.DigestOf(documents), SaleTo = TestTenderTerms.Deadline }));
    }

    public static TenderScenario EachLot(TenderScenario scenario, Func<TenderScenario, TenderScenario> step) => Lots.Aggregate(scenario, (one, lot) => step(one with { Lot = lot }));

    private static TenderScenario Invite(TenderScenario scenario, string method) => method switch
    {
        "works-invited" => scenario.When(ShortlistScenarios.Tenderee, new ListInvitees(scenario.Lot, InviteeSource.Chosen, ShortlistScenarios.Of(0, 1, 2, 3, 4))),
        "single-source" => scenario.When(ShortlistScenarios.Tenderee, new StateSource(
            scenario.Lot, new(SourceGround.Unforeseeable, "紧急抢修。", TestParticipants.Bidders[0].Party, "测试投标人1公司", "测试路一号", "采购人 000-1"))),
        _ => scenario,
    };

    public static TenderScenario Submit(TenderScenario scenario, TestPerson bidder) =>
        scenario.When(bidder.As(Role.Bidder), Submission(scenario, bidder));

    public static SubmitBid Submission(TenderScenario scenario, TestPerson bidder)
    {
        var (notice, version) = (scenario.State.Notice!, (ShortlistScenarios.LotOf(scenario).Bids.GetValueOrDefault(bidder.Party)?.Version ?? 0) + 1);
        ImmutableArray<SealedPart> parts =
        [
            .. notice.Policy.Parts.Select(part =>
                TestBids.Seal(bidder, part, version, TestBids.Request(bidder, part, version) with { Lot = scenario.Lot.Value, Opening = notice.PolicySm3 }).Part),
        ];
        var usual = TestBids.Statement(bidder, 1, parts: parts);
        var statement = new SubmitRecord(
            version > 1, TestTenderTerms.Id.Value, scenario.Lot.Value, bidder.Party.Value, version, notice.PolicySm3, notice.DocumentsSm3, usual.Parts,
            [bidder.Encrypt.Id], scenario.Now);
        return new(scenario.Lot, bidder.SignStatement(statement), parts, bidder.Pem, [bidder.EncryptPem]);
    }

    /// <summary>Returns the signed agreement between a lot's consortium leader and <see cref="Partner"/>.</summary>
    public static FoundAgreement AgreementOf(LotId lot)
    {
        var leader = LeaderOf(lot);
        var agreement = ConsortiumAgreement.Of(new ConsortiumRecord(
            TestTenderTerms.Id.Value, lot.Value,
            [new(leader.Party.Value, leader.Sign.CommonName, 60, "道路"), new(Partner.Party.Value, Partner.Sign.CommonName, 40, "照明")],
            TestTenderTerms.SaleFrom)).With(leader.SignKey, leader.Sign).With(Partner.SignKey, Partner.Sign);
        return FoundAgreement.Of(agreement.ToFile(), _ => true);
    }

    /// <summary>
    /// Runs the lot's next bid opening, for the first or second envelope. A bidder for which <c>listOf</c> returns null
    /// is simulated as failing to decrypt its bid.
    /// </summary>
    public static TenderScenario Open(TenderScenario scenario, Func<int, JsonElement?> listOf, bool hasConsortium)
    {
        var (lot, leader) = (scenario.Lot, LeaderOf(scenario.Lot));
        var isSecond = ShortlistScenarios.LotOf(scenario).Admitted is not null;
        scenario = isSecond ? scenario.When(TenderStageFixture.Host, new BeginOpening(lot, TenderStageFixture.Session(lot))) : TenderStageFixture.Begin(scenario);
        var bidders = ShortlistScenarios.LotOf(scenario).BidsInOpening.Select(bid => TestParticipants.Bidders.TakeWhile(one => one.Party != bid.Bidder).Count()).ToList();
        scenario = bidders.Where(n => listOf(n) is not null).Aggregate(scenario, (one, n) => one.When(TenderStageFixture.BidderActor(n), TenderStageFixture.Release(one, n)));
        foreach (var absent in bidders.Where(n => listOf(n) is null))
        {
            var failure = new DecideFailure(lot, TestParticipants.Bidders[absent].Party, Attribution.Bidder, "未解密");
            scenario = scenario.After(TimeSpan.FromHours(1)).When(TenderStageFixture.Host, failure).When(SimulatedCentre.Supervisor, failure);
        }

        scenario = TenderStageFixture.AfterWindowClosed(scenario.When(TenderStageFixture.Host, new CloseWindow(lot)));
        scenario = scenario.When(TenderStageFixture.CustodianActor(1), TenderStageFixture.ReleaseShares(scenario, 1)).When(TenderStageFixture.CustodianActor(3), TenderStageFixture.ReleaseShares(scenario, 3));
        var verdicts = TenderStageFixture.Verdicts(scenario);
        scenario = scenario.When(Actor.Platform, verdicts with
        {
            Verdicts =
            [
                .. verdicts.Verdicts.Zip(bidders, (verdict, n) =>
                    !verdict.IsOpened ? verdict
                    : verdict.OpeningList is not null && OpeningListReader.ErrorOf(ShortlistScenarios.LotOf(scenario).Terms!.OpeningList, listOf(n)!.Value) is not null
                        ? verdict with { Cause = DecryptionFailureAttribution.OpeningListMalformed, Attribution = Attribution.Bidder, OpeningList = null }
                    : verdict with
                    {
                        Agreement = hasConsortium && !isSecond && verdict.Bidder == leader.Party ? AgreementOf(lot) : null,
                        OpeningList = verdict.OpeningList is null ? null : listOf(n),
                    }),
            ],
        });
        scenario = OpeningConfirmationRules.NeedsDraw(ShortlistScenarios.LotOf(scenario)) ? TenderStageFixture.Draw(scenario) : scenario;
        scenario = scenario.When(TenderStageFixture.Host, TenderStageFixture.ConfirmBy(scenario, TestParticipants.Host)).When(TestParticipants.Officer.As(Role.Attestation), TenderStageFixture.ConfirmBy(scenario, TestParticipants.Officer));
        return QualificationRules.IsCheckedByPurchaser(scenario.State) && ShortlistScenarios.LotOf(scenario).Failed is null ? ShortlistScenarios.Checked(scenario) : scenario;
    }
}
