using Trading.Client;
using Trading.Demo;
using Trading.Demo.Deposits;
using Trading.Demo.Practice;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Benchmarks.Centres;

/// <summary>Takes one works lot with many bids through the HTTP API. A step throws if the procedure cannot continue.</summary>
/// <param name="weigh">Measures a page of the lot, given a label, the reader and the page's name.</param>
internal sealed class LargeLotScenario(DemoTenderContext tender, Func<string, DemoPerson, string, Task> weigh)
{
    /// <summary>The scenario's dates. They are in 2027, when credit checks are compulsory.</summary>
    public static readonly DemoSchedule Days = DemoSchedule.From(new DateOnly(2027, 3, 1));

    private static readonly LotId Lot = DemoTenderContext.Lot;
    private static readonly TenderId Id = DemoScenario.Tender;
    private static readonly string Ledger = ILedgerGrain.KeyOf(Id, Lot);
    private static readonly PartyId Defaulter = PartyId.Create(DemoCreditCodes.Of(902));

    private readonly TestBank _bank = new(new BankAccount("测试公共资源交易中心", "9901000100000001", "测试银行营业部"), tender.Clock);
    private readonly DemoExpertDraw _experts = new(tender, Days);

    public (string Name, Func<Task> Run)[] Steps =>
    [
        ("submit", Submit), ("deposits", BookDeposits), ("release", Release), ("open", Open), ("check bids", CheckBids),
        ("evaluate", Evaluate), ("award", Award), ("refund", Refund), ("archive", Archive),
    ];

    private DemoParticipants Participants => tender.Cast;

    private DemoPerson[] Quorum => [Participants.Custodians[0], Participants.Custodians[2]];

    /// <summary>Registers the participants and publishes the notice.</summary>
    public static async Task<LargeLotScenario> Publish(DemoUserFactory userFactory, Uri url, DemoClock clock, int bids, Func<string, DemoPerson, string, Task> measurePage)
    {
        var narrator = new DemoNarrator(TextWriter.Null, clock, TimeSpan.Zero);
        var participants = await DemoParticipants.Assemble(userFactory, await userFactory.LogInExisting("测试安全管理员", "security-administrator.sign", Role.SecurityAdministrator), narrator);
        var bidders = new DemoPerson[bids];
        await ForEach(bids, async i => bidders[i] = await userFactory.Register(
            PartyKind.Bidder, $"测试市第{i + 1}建设工程有限公司", DemoCreditCodes.Of(1_000 + (10 * i))));
        var tender = new DemoTenderContext(Id, participants with { Bidders = [.. bidders] }, clock, narrator, BenchmarkCentre.Entropy, url);
        clock.AdvanceTo(Days.Registration);
        await DemoNotice.Register(tender, "测试道路改造工程", DemoNotice.RulePack, "测试核准文号", new LotPlan(Lot, "施工一标段", DemoDocuments.Estimate));
        var documents = await DemoDocuments.Publish(tender, isAmended: false);
        var (bill, sample) = (DistinctBidGenerator.UnpricedBill(), documents.Files[1]);
        var digest = await participants.Organisation.Client.Upload(new MemoryStream(bill), DocumentClass.Public);
        documents = documents with
        {
            Files = [documents.Files[0], new PublishedFile(sample.Name, digest, bill.Length, sample.MediaType)], FairReview = null,
        };
        var review = new FairReview(
            FairResult.Passed, "测试招标人法规科", FairCompetitionRulePack.Current.Review, BeijingDay.Of(tender.Now), FairReview.DigestOf(documents));
        await DemoNotice.Publish(tender, documents with { FairReview = review }, DemoNotice.TimesOf(Days));
        await DemoNotice.AcceptCustody(tender);
        return new LargeLotScenario(tender, measurePage);
    }

    public static async Task DrawCoefficient(DemoTenderContext tender)
    {
        var draw = new DemoDraw(tender, (await tender.View()).Opening!.Draw!.DrawId);
        foreach (var round in new[] { draw.Commit, draw.SubmitEnvelope, draw.Reveal })
        {
            for (var party = 1; party <= 3; party++)
            {
                await round(party);
            }
        }
    }

    public static async Task ConfirmOpening(DemoTenderContext tender)
    {
        foreach (var officer in new[] { tender.Cast.Organisation, tender.Cast.Attestation })
        {
            await tender.Send(officer, new ConfirmOpening(Lot, await tender.SignTask(officer, Lot, "confirm_opening"), officer.Certificate.ToPem()));
        }
    }

    public Task VerifyArchives() => DemoVerification.VerifyArchivesAndReceipts(tender, []);

    private static Task ForEach(int count, Func<int, Task> work) =>
        Parallel.ForAsync(0, count, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (i, _) => await work(i));

    /// <summary>
    /// Waits for a condition. It polls slowly, because the responses count towards the server's measured CPU time.
    /// </summary>
    private static async Task WaitUntil(Func<Task<bool>> isDone)
    {
        for (var seconds = 1; !await isDone(); seconds = Math.Min(seconds + 1, 10))
        {
            await Task.Delay(TimeSpan.FromSeconds(seconds));
        }
    }

    private static Task Retry(string refusal, Func<Task> request) => WaitUntil(async () =>
    {
        try
        {
            await request();
            return true;
        }
        catch (CentreRefusedException e) when (e.Problem.Code == refusal)
        {
            return false;
        }
    });

    private async Task Submit()
    {
        await Participants.Finance.Client.OpenLedger(Id, Lot, _bank.Account);
        tender.Clock.JumpTo(Days.FirstBid);
        var (policy, gate) = (await tender.Policy(), new Lock());
        await ForEach(Participants.Bidders.Length, async i =>
        {
            var bidder = Participants.Bidders[i];
            await Bid(bidder);
            var code = PaymentCode.Format((await bidder.Client.DepositSlip(Id, Lot)).Code!);
            lock (gate)
            {
                _bank.Book(new BankAccount(bidder.Name, $"62170099{i:D8}", "测试银行营业部"), Money.FromYuan(180_000), $"投标保证金 {code}");
            }
        });
        if (Participants.Bidders.Length == RecordLimits.Bids)
        {
            await DemoTenderContext.ExpectRefusal(nameof(TenderRefusal.LotFull), () => Bid(Participants.LateBidder));
        }

        async Task Bid(DemoPerson bidder) =>
            await bidder.Client.Submit(Id, Lot, await DistinctBidGenerator.Seal(bidder, policy), bidder.EncryptionCertificates);
    }

    private async Task BookDeposits()
    {
        await _experts.Draw();
        tender.Clock.JumpTo(Days.Deadline.AddSeconds(1));
        await Participants.Finance.Client.ImportStatement(Ledger, new MemoryStream(_bank.Statement()));
    }

    private async Task Release()
    {
        await WaitUntil(() => Quorum[0].CanDo(tender, "sign_live_set"));
        await Task.WhenAll(Quorum.Select(custodian => custodian.Client.SignLiveSet(Id, Lot)));
        await Retry("LogBehind", () => Participants.Organisation.Client.BeginOpening(Id, Lot, Participants.Attestation.Encryption, Participants.Supervisor.Encryption));
        await ForEach(Participants.Bidders.Length, i => Participants.Bidders[i].Client.Release(Id, Lot, Participants.Bidders[i].Locks[0].Key));
    }

    private async Task Open()
    {
        await tender.Send(Participants.Organisation, new CloseWindow(Lot));
        await Task.WhenAll(Quorum.Select(custodian => custodian.Client.SignWindowShut(Id, Lot)));
        await Task.WhenAll(Quorum.Select(custodian => custodian.Client.ReleaseShares(Id, Lot, custodian.Locks[0].Key)));
        await WaitUntil(async () => (await tender.View()).Stage == LotStage.Opened);
    }

    private async Task CheckBids()
    {
        var opening = (await tender.View()).Opening!;
        if (opening.Rows.Count(row => row.State == RowState.Opened) != Participants.Bidders.Length)
        {
            throw new InvalidOperationException("Not all bids were opened.");
        }

        await DrawCoefficient(tender);
        await weigh("opening room", Participants.Organisation, "room");
        await ConfirmOpening(tender);
        await WaitUntil(async () => await Participants.Supervisor.Client.Clearing(Id, Lot) is { Report.Method.Benchmark: not null });
        await weigh("bid checking", Participants.Supervisor, "clearing");
        await weigh("prices by item", Participants.Supervisor, "prices");
    }

    private async Task Evaluate()
    {
        var seated = await _experts.Unseal();
        await Retry("CommitteeStillSealed", () => DemoAwardSteps.FormCommittee(seated));
        await DemoCreditCheck.ImportLists(seated, Defaulter);
        var (committee, seen) = (DemoAwardSteps.Members(seated), new HashSet<string>());
        await WaitUntil(async () =>
        {
            while (await committee.Next() is { } task)
            {
                if (seen.Add(task.Command))
                {
                    await weigh(task.Command, seated.Cast.Committee[task.Member], task.Command == DemoCreditCheck.Command ? "credit" : "evaluation");
                }

                await task.Do();
            }

            return await Participants.Organisation.CanDo(tender, "publish_candidates");
        });
    }

    private async Task Award()
    {
        tender.Clock.JumpTo(Days.Publicity);
        await DemoAwardSteps.Publish(tender, Days.PublicityEnds, Participants.Organisation);
        tender.Clock.JumpTo(Days.Award);
        await DemoCreditCheck.ImportLists(tender, Defaulter);
        await DemoCreditCheck.LookUp(Participants.Tenderee.Client, Id, Lot);
        var result = (await tender.View()).Result!;
        await tender.Send(Participants.Tenderee, DemoAwardSteps.SignAward(tender, result.Candidates[0], DemoAwardSteps.PriceOf(result).Fen));
        await DemoContract.Run(tender);
    }

    private async Task Refund()
    {
        var (clerk, approver) = (Participants.Finance.Client, Participants.SecondFinance.Client);
        foreach (var payments in (await clerk.Ledger(Id, Lot)).Payments.Chunk(PrepareRefunds.Limit))
        {
            await clerk.PrepareRefunds(Ledger, BeijingDay.Of(tender.Now), [.. payments.Select(payment => new RefundRequest(payment.Id))]);
            var batch = (await approver.Ledger(Id, Lot)).Batches[^1];
            await approver.Execute(Ledger, new ReleaseRefunds(batch.Number));
            using var file = new MemoryStream();
            await using var download = await approver.PaymentFile(Ledger, batch.Number, "icbc");
            await download.CopyToAsync(file);
            file.Position = 0;
            _bank.Book(new BankAccount("", ""), Money.Sum(batch.Refunds.Select(refund => refund.Interest)), "批量结息");
            _bank.Pay(file);
        }

        await clerk.ImportStatement(Ledger, new MemoryStream(_bank.Statement()));
    }

    private async Task Archive()
    {
        await DemoAwardSteps.Archive(tender);
        await Retry("NotFound", async () => await (await Participants.Auditor.Client.Record(Id, false)).DisposeAsync());
    }
}
