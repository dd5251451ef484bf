using Trading.Grains.Tenders;

namespace Trading.Demo.Practice;

/// <summary>The steps that the simulated participants (robots) take in a practice tender's bid opening.</summary>
internal sealed class PracticeOpeningSteps(DemoTenderContext tender)
{
    private DemoDraw? _draw;

    private DemoParticipants Cast => tender.Cast;

    /// <summary>
    /// The two simulated key custodians. Two of the three custodians are enough to open the bids, so a visitor can play
    /// the third.
    /// </summary>
    private DemoPerson[] Custodians => [Cast.Custodians[0], Cast.Custodians[2]];

    public async Task<PracticeStep> Begin()
    {
        if (await Custodians.WhoCan(tender, "sign_live_set") is { } custodian)
        {
            return Step($"{custodian.Name} 签署投标文件递交名单。", $"{custodian.Name} signs the frozen bid list.",
                () => custodian.Client.SignLiveSet(tender.Id, DemoTenderContext.Lot));
        }

        if (await Cast.Organisation.CanDo(tender, "call_opening"))
        {
            return Step("组织员通知新的开标时间。", "The host announces a new opening time.", async () =>
            {
                var opening = tender.Now.AddMinutes(10);
                await Cast.Organisation.Client.Execute(tender.Id, new CallOpening(DemoTenderContext.Lot, opening));
                tender.Clock.JumpTo(opening);
            });
        }

        return await Cast.Organisation.CanDo(tender, "begin_opening")
            ? Step("组织员主持开标。", "The host begins the opening.", () => Cast.Organisation.Client.BeginOpening(
                tender.Id, DemoTenderContext.Lot, Cast.Attestation.Encryption, Cast.Supervisor.Encryption))
            : PracticeStep.Wait("平台冻结投标文件递交名单。", "The platform freezes the bid list.", async () =>
                await Custodians.WhoCan(tender, "sign_live_set") is not null || (await tender.View()).Stage > LotStage.Closed);
    }

    public async Task<PracticeStep> Release(OpeningView opening, DemoVisitorRole? visitorRole)
    {
        // If the visitor submitted a bid and then switched roles, the simulation releases that bid for decryption too.
        // Otherwise the bid would drop out of the tender.
        var robots = Cast.Bidders.Take(PracticeTenderRunner.RobotCount);
        foreach (var bidder in visitorRole is null or DemoVisitorRole.Bidder ? robots : robots.Append(Cast.Of(DemoVisitorRole.Bidder)))
        {
            if (await bidder.CanDo(tender, "release_bid"))
            {
                return Step($"{bidder.Name} 解密自己的投标。", $"{bidder.Name} releases its bid.",
                    () => bidder.Client.Release(tender.Id, DemoTenderContext.Lot, bidder.Locks[0].Key));
            }
        }

        var waiting = opening.Rows.Where(row => row.State is RowState.Waiting or RowState.Fetched or RowState.ReleaseBad).ToArray();
        if (waiting.Length > 0 && tender.Now < opening.WindowEnds)
        {
            return new("不等我解密了，把时钟拨到解密截止", "Do not wait for me: move the clock to the end of the decryption window", PracticeGate.Release, () =>
            {
                tender.Clock.JumpTo(opening.WindowEnds);
                return tender.Story.Step("解密时限已到。", "The decryption window has ended.");
            });
        }

        if (waiting.Length > 0 && await new[] { Cast.Organisation, Cast.Supervisor }.WhoCan(tender, "decide_failure") is not null)
        {
            return Step(
                "主持人与监督人员认定未解密的责任。", "The host and supervisor decide who is responsible for each failed decryption.",
                () => Decide(waiting));
        }

        return Step("主持人截止解密。", "The host closes the decryption window.", () => tender.Send(Cast.Organisation, new CloseWindow(DemoTenderContext.Lot)));
    }

    public async Task<PracticeStep> CloseDecryptionWindow() => await Custodians.WhoCan(tender, "sign_window_shut") is { } custodian
        ? Step($"{custodian.Name} 签署解密截止。", $"{custodian.Name} signs the list of released bids.",
            () => custodian.Client.SignWindowShut(tender.Id, DemoTenderContext.Lot))
        : WaitForStage(LotStage.CustodianRelease);

    public async Task<PracticeStep> Unlock() => await Custodians.WhoCan(tender, "release_shares") is { } custodian
        ? Step($"{custodian.Name} 完成保管人解密。", $"{custodian.Name} releases its shares.",
            () => custodian.Client.ReleaseShares(tender.Id, DemoTenderContext.Lot, custodian.Locks[0].Key))
        : WaitForStage(LotStage.Opened);

    public async Task<PracticeStep> Confirm(OpeningView opening)
    {
        if (await Draw(opening) is { } step)
        {
            return step;
        }

        if (opening.ConfirmedBy.IsEmpty && await Cast.Organisation.CanDo(tender, "confirm_opening"))
        {
            return new("没有异议了，由主持人与见证员签字确认", "No more objections: the host and attestation officer sign the opening record", PracticeGate.Objection,
                () => Sign(Cast.Organisation));
        }

        return await new[] { Cast.Organisation, Cast.Attestation }.WhoCan(tender, "confirm_opening") is { } person
            ? Step($"{person.Name} 签字确认开标记录。", $"{person.Name} signs the opening record.", () => Sign(person))
            : WaitForStage(LotStage.Evaluating);
    }

    private async Task<PracticeStep?> Draw(OpeningView opening)
    {
        if (opening.Draw is not { Coefficient: null } view)
        {
            return null;
        }

        _draw = _draw?.Id == view.DrawId ? _draw : new DemoDraw(tender, view.DrawId);
        for (var number = 1; number <= DemoDraw.Parties; number++)
        {
            var (person, i) = (DemoDraw.PersonOf(Cast, number), number);
            if (await person.CanDo(tender, "commit_draw"))
            {
                return Step($"{person.Name} 承诺抽取随机数。", $"{person.Name} commits to its random number.", () => _draw.Commit(i));
            }

            if (_draw.HasSecretOf(number) && await person.CanDo(tender, "hand_in_draw_envelope"))
            {
                return Step($"{person.Name} 递交信封。", $"{person.Name} submits its envelope.", () => _draw.SubmitEnvelope(i));
            }

            if (_draw.HasSecretOf(number) && await person.CanDo(tender, "reveal_draw"))
            {
                return Step($"{person.Name} 揭示。", $"{person.Name} reveals its random number.", () => _draw.Reveal(i));
            }
        }

        return new("等待您在抽取页完成您那一方", "Waiting for your part of the draw", PracticeGate.Draw, () => Task.CompletedTask);
    }

    /// <summary>Attributes failed decryptions to the bidders. A decision takes effect once both host and supervisor have made it.</summary>
    private async Task Decide(IEnumerable<OpeningRow> waiting)
    {
        foreach (var row in waiting)
        {
            foreach (var judge in new[] { Cast.Organisation, Cast.Supervisor })
            {
                await tender.Send(judge, new DecideFailure(
                    DemoTenderContext.Lot, row.Bidder, Attribution.Bidder, "解密时限内未解密，平台全程可用（练习）。"));
            }
        }
    }

    private async Task Sign(DemoPerson person)
    {
        var signed = await tender.SignTask(person, DemoTenderContext.Lot, "confirm_opening");
        await tender.Send(person, new ConfirmOpening(DemoTenderContext.Lot, signed, person.Certificate.ToPem()));
        await tender.Story.Step($"{person.Name} 已签字确认开标记录。", $"{person.Name} has signed the opening record.");
    }

    private PracticeStep Step(string chinese, string english, Func<Task> action) => PracticeStep.Of(tender, chinese, english, action);

    private PracticeStep WaitForStage(LotStage stage) => PracticeStep.Wait(
        "平台处理中。", "The platform is processing.", async () => (await tender.View()).Stage >= stage);
}
