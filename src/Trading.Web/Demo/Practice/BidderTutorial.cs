using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Demo.Practice;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Demo.Practice;

/// <summary>A user's progress through the steps of bidding in the practice tender. It uses only that user's own bid.</summary>
/// <param name="Question">The committee's unanswered question to the user; null if there is none.</param>
internal sealed record BidderTutorial(TenderView Tender, bool HasBid, string? Question, ImmutableArray<TutorialStep> Steps)
{
    /// <summary>
    /// The first tutorial step that is neither done nor skipped; null when no step is left in this practice tender.
    /// </summary>
    public TutorialStep? Next => Steps.FirstOrDefault(step => !step.IsDone && step.Passed is null);

    /// <summary>Loads the user's tutorial progress; null until a practice tender exists.</summary>
    public static async Task<BidderTutorial?> Of(
        PracticeCoordinator coordinator,
        IGrainFactory grains,
        CurrentUser? visitor,
        DateTimeOffset now,
        PageLocalizer t)
    {
        if (coordinator.Tender is not { } id)
        {
            return null;
        }

        var grain = grains.GetGrain<ITenderGrain>(id.Value);
        var tender = (await grain.View())!;
        var mine = visitor?.Is(Role.Bidder) == true ? await grain.ViewFor(visitor.As(Role.Bidder)) : null;
        var lot = tender.Lots[0];
        var address = $"/tenders/{id}/lots/{lot.Id}";
        var isBidding = now < tender.Schedule!.Deadline;
        var row = lot.Opening?.Rows.FirstOrDefault(one => mine is not null && one.Bidder == visitor!.Id);
        var hasBid = row is not null || mine?.OwnBids.Any(bid => !bid.IsWithdrawn) == true;
        var questions = mine?.Clarifications ?? [];
        bool May(string command) => mine?.Tasks.Any(task => task.Command == command) == true;
        var openQuestion = May("answer_clarification") ? questions.LastOrDefault(one => one.AnsweredAt is null) : null;
        var noBidReason = hasBid || isBidding ? null : t["这一轮没有您的投标"];
        var room = new TutorialLink($"{address}/room", t["进开标室"]);

        TutorialStep[] steps =
        [
            new(t["登记一家测试单位，得到测试证书"], t["一个按钮就能填好测试单位；密钥在您的浏览器里生成，保存好密钥文件。"], visitor is not null)
            {
                Act = new("/register", t["去登记"]), Look = visitor is null ? new("/login?back=/demo", t["登记过了，去登录"]) : null,
                NeedsKeyFile = true,
            },
            new(t["用密钥文件登录"], t["登录就是签一段可读的文字，私钥不离开浏览器。"], visitor is not null) { NeedsKeyFile = true },
            new(t["看招标文件，加密并递交"], t["选一个 zip、PDF 或 Word 文件作投标文件，报价可以填 9,400,000 元；文件在您的浏览器里加密，上传的只是密文。"], hasBid)
            {
                Act = new($"{address}/bid", t["加密并递交"]), Passed = visitor is not null && mine is null ? t["您现在的角色不是投标人"] : noBidReason,
            },
            new(t["到投标截止时间"], t["演示的时钟可以拨快，法定的期限一天不少。"], lot.Opening is not null || lot.Stage > LotStage.Closed) { Look = isBidding ? null : room },
            new(t["解密我的投标"], t["主持人宣布后有一小时。没有您，谁也打不开您的标书。"], row is { State: RowState.Released or RowState.Opened })
            {
                Act = row is not null && now < lot.Opening!.WindowEnds ? new($"{address}/release", t["去解密"]) : null,
                Passed = noBidReason ?? (lot.Stage > LotStage.BidderRelease ? t["没有在时限内解密"] : null),
            },
            new(t["看全部报价一起揭晓"], t["保管人解密之后，所有报价同时出现；您可以当场提出异议。"], lot.Stage > LotStage.Opened) { Look = lot.Opening is null ? null : room },
            new(t["答复评标委员会的提问"], t["报价明显偏低或者算错时，评标委员会书面提问，只给一小时；不答复，最低价也可能被否决。"], !questions.IsEmpty && questions.All(one => one.AnsweredAt is not null))
            {
                Act = openQuestion is null ? null : new("/desk", t["去答复"]), Due = openQuestion?.Until,
                Passed = noBidReason ?? NoAnswerReason(),
            },
            new(t["看结果，自己核验"], t["中标的话先签合同。归档后下载公开档案，不联网也能逐项重算；再对一遍自己的回执。"], lot.Stage == LotStage.RecordClosed)
            {
                Act = May("sign_contract") ? new($"{address}/contract", t["您中标了：去签合同"]) : null,
                Look = lot.Result is null ? null : new($"{address}/results", t["看结果"]),
            },
        ];
        return new BidderTutorial(tender, hasBid, openQuestion?.Text, [.. steps]);

        string? NoAnswerReason()
        {
            if (openQuestion is not null)
            {
                return null;
            }

            if (!questions.IsEmpty)
            {
                return t["没有在时限内答复"];
            }

            return lot.Stage > LotStage.Evaluating ? t["评标委员会没有向您提问"] : null;
        }
    }

    /// <summary>
    /// Returns a warning about what the user would miss by advancing the practice tender past a pause point; null if
    /// nothing would be missed. The tutorial never recommends advancing when there is a warning.
    /// </summary>
    public string? SkipWarningAt(PracticeGate? gate, PageLocalizer t) => gate switch
    {
        PracticeGate.Bid when !HasBid => t["过了截止时间，这一轮就不能再投标了。"],
        PracticeGate.Release => t["到时没有解密的投标视为撤销，不再参加评标。"],
        PracticeGate.Answer => t["到时没有答复的投标可能被否决。"],
        PracticeGate.Contract => t["这一轮不签合同就归档。"],
        _ => null,
    };
}

/// <summary>One step of the bidding tutorial.</summary>
internal sealed record TutorialStep(string Title, string Text, bool IsDone)
{
    /// <summary>The user's action in this step; null if it is the simulated participants' turn.</summary>
    public TutorialLink? Act { get; init; }

    /// <summary>A link to a related page.</summary>
    public TutorialLink? Look { get; init; }

    /// <summary>The reason why the step is skipped in this practice tender; null if the step is not skipped.</summary>
    public string? Passed { get; init; }

    /// <summary>Whether the step applies only to users who did not log in by choosing a role.</summary>
    public bool NeedsKeyFile { get; init; }

    public DateTimeOffset? Due { get; init; }
}

internal sealed record TutorialLink(string Address, string Words);
