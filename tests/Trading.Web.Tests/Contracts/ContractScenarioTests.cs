using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Trading.Client;
using Trading.Evaluation;
using Trading.Grains.Contracts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Secrecy;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Contracts;

/// <summary>Browser tests of a contract (合同), from the draft to a supplement that both sides sign.</summary>
public sealed class ContractScenarioTests
{
    private static readonly string Page = $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/contract";

    private static readonly ContractId Id = ContractId.Of(TenderApiScenario.Id, TenderApiScenario.Lot);

    [ChromiumFact]
    public async Task A_contract_is_drafted_signed_amended_and_cancelled_in_the_browser()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.Awarded);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var won = (await scenario.Tenderee.Client.Tender(scenario.Tender)).Lots[0].Result!;
        var winner = bidders.Single(one => one.Party == won.Winner);
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await UserBrowser.Open(browser, host);
        await user.LogInAndOpen(UserBrowser.SigningKeyOf(scenario.Tenderee), Page);

        // If the contract price differs from the winning bid, the form requires a reason before it can be submitted.
        await user.Page.FillAsync("#item-payment", "按月计量支付");
        await user.Page.FillAsync("#item-price", "1.00");
        await user.Page.SetInputFilesAsync("#contract-files", new FilePayload { Name = "合同.pdf", MimeType = "application/pdf", Buffer = Encoding.ASCII.GetBytes("%PDF-1.4 contract") });
        await user.DoubleClick("[data-command=draft_contract] [data-do]");
        await user.Page.Locator("#item-price-reason-error").WaitForAsync();
        await user.AssertNoOverflow("contract-difference");
        await user.Page.FillAsync("#item-price", won.Price!.Value.ToString());
        await user.DoubleClick("[data-command=draft_contract] [data-do]");
        await UserBrowser.WaitForSuccess(user.Page.Locator("[data-command=sign_contract]"), user.Page.Locator("[data-command=draft_contract] [data-error]"));
        await user.ChooseKeyFiles(UserBrowser.SigningKeyOf(scenario.Tenderee));
        await user.AssertNoOverflow("contract-to-sign");
        await user.DoubleClick("[data-command=sign_contract] [data-do]");
        await UserBrowser.WaitForSuccess(user.Page.GetByText("已签字").First, user.Page.Locator("[data-command=sign_contract] [data-error]"));
        await winner.Client.SignContract(scenario.Tender, TenderApiScenario.Lot);

        await Eventually.WaitFor("the contract to be taken up", async () =>
        {
            try
            {
                return await winner.Client.PublicContract(Id);
            }
            catch (CentreRefusedException e) when (e.Problem.Status == 404)
            {
                return null;
            }
        });

        // A contract has a signing date but no time. Showing midnight would place it before an award on the same day.
        await user.GoTo($"/tenders/{scenario.Tender}");
        Assert.Equal($"签订 {BeijingDay.Of(host.Clock.GetUtcNow()):MM-dd}", (await user.Page.Locator(".stages .due").Last.TextContentAsync())?.Trim());

        await user.GoTo($"/contracts/{Id}");
        await user.Page.GetByText("提交补充协议").First.ClickAsync();
        await user.Page.FillAsync("#draft_paper-supplement_paper-text", "增加一处路灯");
        await user.Page.FillAsync("#draft_paper-supplement_paper-amount", "12,000.00");
        await user.DoubleClick("#draft_paper-supplement_paper [data-do]");
        await UserBrowser.WaitForSuccess(user.Page.Locator("[data-command=sign_paper]"), user.Page.Locator("#draft_paper-supplement_paper [data-error]"));
        await user.ChooseKeyFiles(UserBrowser.SigningKeyOf(scenario.Tenderee));
        await user.AssertNoOverflow("contract-paper");
        Assert.Equal(
            $"{won.Price} → {won.Price.Value + Money.FromYuan(12_000)}",
            await user.Page.Locator("[data-command=sign_paper] [data-fact='合同价（元）']").GetAttributeAsync("data-value"));
        await user.DoubleClick("[data-command=sign_paper] [data-do]");
        await user.Page.Locator("[data-command=sign_paper]").AssertCount(0);
        Assert.Empty(user.Errors);

        var phone = await UserBrowser.Open(browser, host, width: 360);
        await phone.LogInAndOpen(UserBrowser.SigningKeyOf(winner), "/desk");
        await phone.Page.GetByText("待签字").First.WaitForAsync();
        await phone.GoTo($"/contracts/{Id}");
        await phone.ChooseKeyFiles(UserBrowser.SigningKeyOf(winner));
        await phone.AssertNoOverflow("contract-paper-phone");
        await phone.DoubleClick("[data-command=sign_paper] [data-do]");
        await phone.Page.Locator("[data-command=sign_paper]").AssertCount(0);
        Assert.Equal(won.Price.Value.Fen + 12_000_00, (await winner.Client.PublicContract(Id)).Price.Fen);
        await phone.GoTo(Page);
        await phone.AssertNoOverflow("contract-phone");
        await phone.GoTo("/contracts");
        await phone.AssertNoOverflow("contracts-phone");
        Assert.Empty(phone.Errors);
        await ResourceLeakScanner.AssertNoLeaks(host, "contract");

        // Once the supervisor suspends the tender, the very next command on its contract must be refused.
        await scenario.Supervisor.Client.Execute(scenario.Tender, new OrderStop("测监停〔2027〕1号", "调查投诉"));
        var refused = await Assert.ThrowsAsync<CentreRefusedException>(() => scenario.Tenderee.Client.Execute(Id, new EndContract()));
        Assert.Equal("ContractSuspended", refused.Problem.Code);
        await phone.GoTo($"/contracts/{Id}");
        await phone.Page.Locator("[data-hold=Suspension]").WaitForAsync();
        await phone.Page.Locator("[data-command=ask_payment]").AssertCount(0);
        await phone.AssertNoOverflow("contract-suspended-phone");

        await SendAsPlatform<TenderCommand>(host, TenderGrain.Kind, scenario.Tender.Value, FactoryOf(host).GetGrain<ITenderGrain>(scenario.Tender.Value),
            new BindRuling("测监〔2027〕2号", TenderApiScenario.Lot, [RulingRemedy.TenderAgain]));
        await host.WaitUntilIdle();
        Assert.Contains(host.App.Services.GetRequiredService<IContractIndex>().Find(Id)!.Holds, hold => hold.Cause == HoldCause.Upheld);
        var supervisor = await UserBrowser.Open(browser, host, width: 1366);
        await supervisor.LogInAndOpen(UserBrowser.SigningKeyOf(scenario.Supervisor), "/desk");
        await supervisor.Page.GetByText("对合同作出处理决定").First.WaitForAsync();
        await supervisor.GoTo($"/contracts/{Id}");
        await supervisor.Page.GetByText("对合同作出处理决定", new() { Exact = true }).First.ClickAsync();
        await supervisor.Page.SelectOptionAsync("#decide_contract-outcome", "cancelled");
        await supervisor.Page.FillAsync("#decide_contract-decision", "测监〔2027〕2号");
        await supervisor.Page.FillAsync("#decide_contract-reason", "投诉成立，中标无效。");
        await supervisor.ChooseKeyFiles(UserBrowser.SigningKeyOf(scenario.Supervisor));
        await supervisor.AssertNoOverflow("contract-to-decide");
        await supervisor.DoubleClick("#decide_contract [data-do]");
        await supervisor.Page.Locator("dialog.step-up .case-facts")
            .AssertContainsText($"{new Money(won.Price.Value.Fen + 12_000_00)}");
        await supervisor.SaveScreenshot("contract-decision-confirmation");
        await supervisor.Confirm();
        await supervisor.Page.Locator("#decision").WaitForAsync();
        await supervisor.AssertNoOverflow("contract-cancelled");
        await Eventually.WaitFor("the lot to learn of it", async () => (await winner.Client.Tender(scenario.Tender)).Lots[0].Result!.ContractEnd);
        await host.WaitUntilIdle();
        Assert.NotNull(host.App.Services.GetRequiredService<IContractIndex>().Find(Id)!.Ended);
        foreach (var address in new[] { $"/contracts/{Id}", "/contracts", Page })
        {
            await phone.GoTo(address);
            await phone.Page.GetByText("合同已撤销").First.WaitForAsync();
        }

        Assert.Empty(supervisor.Errors);
    }

    [ChromiumFact]
    public async Task A_purchaser_records_an_invoice_a_change_a_payment_and_an_acceptance()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.PricesRead);
        await using var host = scenario.Host;
        var supplier = scenario.Bidders[0];
        var today = BeijingDay.Of(host.App.Services.GetRequiredService<TimeProvider>().GetUtcNow());
        await SendAsPlatform<ContractCommand>(host, ContractGrain.Kind, Id.Value, FactoryOf(host).GetGrain<IContractGrain>(Id.Value), new EnterContract(new(
            new TenderId("CG-1"), TenderApiScenario.Lot, null, "测试采购合同", ContractPack.For(TransactionKind.Procurement).Version, scenario.Tenderee.Party, null,
            supplier.Party, Money.FromYuan(1_000_000), today, null, WinnerPays: false)));
        await supplier.Client.Execute(Id, new AskPayment(Money.FromYuan(1_000), PaymentGround.Delivery, today, "第一批货物"));
        await supplier.Client.Execute(Id, new DraftPaper(new SupplementPaper("增加十台", [], Money.FromYuan(20_000))));
        await supplier.Client.SignPaper(Id, 1);
        await scenario.Tenderee.Client.SignPaper(Id, 1);
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await UserBrowser.Open(browser, host, width: 1366);
        await user.LogInAndOpen(UserBrowser.SigningKeyOf(scenario.Tenderee), $"/contracts/{Id}");

        await user.Page.GetByText("登记收到发票").First.ClickAsync();
        await user.Page.FillAsync("#note_invoice-1-day", $"{today:O}");
        await user.Page.FillAsync("#note_invoice-1-invoice", "00000001");
        await user.DoubleClick("#note_invoice-1 [data-do]");
        await user.Page.GetByText("原则上最晚").WaitForAsync();

        // The same file may already be a restricted attachment of the signed supplement.
        await scenario.Tenderee.Client.Upload(new MemoryStream("%PDF-1.4 change"u8.ToArray()), DocumentClass.Restricted);
        await user.Page.GetByText("公告合同变更").First.ClickAsync();
        await user.Page.FillAsync("#publish_supplement-1-clauses", "第三条 数量");
        await user.Page.SetInputFilesAsync(
            "#publish_supplement-1-files", new FilePayload { Name = "补充.pdf", MimeType = "application/pdf", Buffer = "%PDF-1.4 change"u8.ToArray() });
        await user.ChooseKeyFiles(UserBrowser.SigningKeyOf(scenario.Tenderee));
        await user.DoubleClick("#publish_supplement-1 [data-do]");
        await user.Confirm();
        await user.Page.GetByText("合同变更公告").WaitForAsync();
        await user.AssertNoOverflow("contract-changed");
        await RecordPayment(user, scenario.Tenderee, supplier, today);
        await DraftAcceptance(user, scenario.Tenderee);
        await DisputePayment(await UserBrowser.Open(browser, host, width: 360), supplier);

        await host.WaitUntilIdle();
        var visitor = await UserBrowser.Open(browser, host, width: 360);
        await visitor.GoTo($"/contracts/{Id}");
        await visitor.AssertNoOverflow("contract-changed-phone");
        Assert.Equal("%PDF-1.4 change", await visitor.Download(visitor.Page.GetByText("补充.pdf")));
        Assert.Empty(user.Errors);
    }

    /// <summary>A payment needs no signature, so its form asks for confirmation itself.</summary>
    private static async Task RecordPayment(UserBrowser user, TestUser purchaser, TestUser supplier, DateOnly today)
    {
        await user.Page.SetViewportSizeAsync(360, 740);
        await user.Page.GetByText("登记付款").First.ClickAsync();
        await user.Page.FillAsync("#note_payment-1-amount", "400");
        await user.Page.FillAsync("#note_payment-1-day", $"{today:O}");
        await user.Page.FillAsync("#note_payment-1-reference", "流水 1");
        await user.DoubleClick("#note_payment-1 [data-do]");
        var (dialog, payee) = (user.Page.Locator("dialog.step-up"), user.Page.Locator($"[data-name-of='{supplier.Party}']"));
        await dialog.AssertContainsText((await payee.GetAttributeAsync("data-name"))!);
        await dialog.AssertContainsText("400.00 元（肆佰元整）");
        await user.AssertNoOverflow("contract-payment-confirmation-phone");
        await user.Page.Keyboard.PressAsync("Escape");
        await user.Page.Locator("#note_payment-1 [data-error]").AssertContainsText("没有提交");
        Assert.Empty((await purchaser.Client.Contract(Id)).Payables[0].Payable.Payments);

        await user.DoubleClick("#note_payment-1 [data-do]");
        await user.Page.RunAndWaitForResponseAsync(user.Confirm, $"**/contracts/{Id}");
        await user.Page.Locator("#note_payment-1 [data-done][hidden]")
            .WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await user.Page.WaitForLoadStateAsync();
        Assert.Equal(
            Money.FromYuan(400), Assert.Single((await purchaser.Client.Contract(Id)).Payables[0].Payable.Payments).Amount);
    }

    /// <summary>Covers the field kind <c>yes</c>.</summary>
    private static async Task DisputePayment(UserBrowser user, TestUser supplier)
    {
        const string form = "#answer_payment-1-1";
        await user.LogInAndOpen(UserBrowser.SigningKeyOf(supplier), $"/contracts/{Id}");
        await user.Page.GetByText("核对付款").First.ClickAsync();
        await user.Page.SelectOptionAsync($"{form}-is_agreed", "false");
        await user.Page.FillAsync($"{form}-text", "银行没有这笔入账");
        await user.DoubleClick($"{form} [data-do]");
        await user.Page.Locator("dialog.step-up").AssertContainsText("款项没有到账");
        await user.AssertNoOverflow("contract-dispute-confirmation-phone");
        await user.Confirm();
        await user.Page.Locator("[data-claims]").AssertContainsText("银行没有这笔入账");
        await user.AssertNoOverflow("contract-disputed-phone");
        Assert.Equal(Money.FromYuan(1_000), (await supplier.Client.Contract(Id)).Payables[0].Payable.Open);
    }

    /// <summary>Covers the field kinds <c>rows</c>, <c>files</c>, <c>selection</c> and <c>checkbox</c>.</summary>
    private static async Task DraftAcceptance(UserBrowser user, TestUser purchaser)
    {
        const string form = "#draft_paper-acceptance_paper";
        await user.Page.GetByText("提交验收书").First.ClickAsync();
        await user.Page.FillAsync($"{form}-text", "到货验收\n\n数量齐全");
        await user.Page.SetInputFilesAsync(
            $"{form}-files", new FilePayload { Name = "验收.pdf", MimeType = "application/pdf", Buffer = "%PDF-1.4"u8.ToArray() });
        await user.Page.FillAsync($"{form}-items", "电脑 | 十台");
        await user.DoubleClick($"{form} [data-do]");
        await user.Page.Locator($"{form}-items-error").AssertContainsText("电脑 | 十台");
        await user.Page.FillAsync($"{form}-items", "电脑 | 十台 | 十台，完好 | 符合");
        await user.DoubleClick($"{form} [data-do]");
        await user.Page.Locator($"{form}-members-error").AssertContainsText("请至少选择一项");
        await user.AssertNoOverflow("contract-acceptance-phone");
        await user.Page.Locator($"{form}-members input").First.CheckAsync();
        await user.Page.CheckAsync($"{form}-is_passed");
        await user.DoubleClick($"{form} [data-do]");
        await UserBrowser.WaitForSuccess(
            user.Page.Locator("[data-command=withdraw_paper]"), user.Page.Locator($"{form} [data-error]"));

        var paper = Assert.IsType<AcceptancePaper>((await purchaser.Client.Contract(Id)).Papers[^1].Paper);
        Assert.Equal(("到货验收\n数量齐全", "验收.pdf", true), (paper.Text, Assert.Single(paper.Files).Name, paper.IsPassed));
        Assert.Equal(new AcceptedItem("电脑", "十台", "十台，完好", IsConforming: true), Assert.Single(paper.Items));
        Assert.Equal(purchaser.Party, Assert.Single(paper.Members).Party);
    }

    private static IGrainFactory FactoryOf(CentreHost host) => host.App.Services.GetRequiredService<IGrainFactory>();

    private static async Task SendAsPlatform<TCommand>(CentreHost host, string kind, string key, IDecidingGrain<TCommand> grain, TCommand command)
        where TCommand : class
    {
        using var ticket = host.App.Services.GetRequiredService<ICommandSequencer>().IssueTicket(StreamId.Of(kind, key).Value);
        Assert.Null((await grain.Send(ticket, CommandId.Create("as-platform"), Actor.Platform, command)).Refusal);
    }
}
