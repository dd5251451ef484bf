using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Proofs.Tests.Certificates;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot;

/// <summary>Counts the officials' actions in a works tender without detours, from registration to the dossier.</summary>
public sealed class ActionCountTests(ITestOutputHelper output)
{
    /// <summary>
    /// The officials also do these in this test, but not for each tender in a running centre: set-up, the monthly key
    /// test, an expert's first invitation, a plan that the notice does not link, and the work of the call gateway and
    /// the entry gate.
    /// </summary>
    private static readonly string[] NotPerTender =
    [
        "enter_experts", "approve_list", "enter_centre_account", "confirm_centre_account", "accept_custody",
        "invite_experts", "keep_paper", "note_answer", "admit_person",
    ];

    [ChromiumFact]
    public async Task Three_officers_take_fifteen_actions_and_the_supervisor_three()
    {
        using var ca = new OpenSslCa(CaCertificateLayout.Unlisted);
        await using var host = await CentreHost.StartWithCa(ca, OpenSslCa.UnlistedRules);
        await using var browser = await ChromiumLauncher.OpenScope();
        var pilot = await PilotCentreFixture.Open(host, browser, PilotCentreFixture.Issue(ca, host.Keys.Party.Value));

        await pilot.AppointStaff();
        await pilot.PrepareEvaluations();
        await pilot.Draft();
        await pilot.Publish();
        await pilot.Bid();
        await pilot.DrawExperts();
        await BookRoomAndSeats(pilot);
        await pilot.OpenBids();
        await pilot.FormCommittee();
        await CheckIn(pilot);
        await pilot.Evaluate();
        await pilot.Award();
        Assert.Contains(
            "按错了键", await pilot.Tenderee.Read($"/tenders/{pilot.Tender}/issued?kind=EvaluationReport&lot=001"), StringComparison.Ordinal);
        await SignContract(pilot);
        await Refund(pilot);
        await Archive(pilot);

        foreach (var person in pilot.Everybody.Except([pilot.AuditAdministrator]))
        {
            output.WriteLine($"{person.Credentials.Name}: {person.Effort}");
            // Once to register, and once on each day on which the person uses the system.
            Assert.InRange(person.Effort.Passphrases, 1, 4);
        }

        Assert.Equal("hand_over import_statement prepare_refunds import_statement", PerTender(pilot.Reception));
        Assert.Equal("publish_tender open_draw commit_draw release_half hand_over", PerTender(pilot.Organiser));
        Assert.Equal(
            "book_seats sign_live_set confirm_opening release_refunds close_record countersign_volume",
            PerTender(pilot.Attestor));
        Assert.Equal("countersign_draw sign_live_set release_half", PerTender(pilot.Supervisor));
        Assert.Empty(pilot.Everybody.SelectMany(person => person.Browser.Errors));
    }

    private static string PerTender(PilotParticipant person) =>
        string.Join(' ', person.Sent.Where(command => !NotPerTender.Contains(command)));

    private static async Task BookRoomAndSeats(PilotCentreFixture pilot)
    {
        var attestor = pilot.Attestor;
        await attestor.OpenInboxTask("book_seats");
        await attestor.Fill(("#from", "09:30"), ("#until", "17:00"));
        for (var seat = 1; seat <= 5; seat++)
        {
            await attestor.Click($"#book [value=A{seat}]");
        }

        await attestor.CheckPage("seats");
        await attestor.Post("book_seats", "#book button[type=submit]");
        // The reminder to record leads to the rooms' calendar as long as no room is booked.
        await attestor.WaitForInbox($"href=\"/recordings/{pilot.Tender}\"");
    }

    private static async Task CheckIn(PilotCentreFixture pilot)
    {
        var attestor = pilot.Attestor;
        await attestor.OpenInboxTask("admit_person");
        for (var seated = 1; seated <= pilot.Experts.Length; seated++)
        {
            await attestor.Click("details:has([data-command=admit_person]) > summary");
            await attestor.Send("admit_person");
            await attestor.Page.Locator("[data-seated]").AssertCount(seated);
        }

        await attestor.Leave();
    }

    private static async Task SignContract(PilotCentreFixture pilot)
    {
        var (tenderee, winner, finance) = (pilot.Tenderee, pilot.Bidders[1], pilot.Reception);
        await Task.WhenAll(winner.LogIn(), finance.LogIn(), pilot.Attestor.LogIn());
        await finance.WaitForInbox("与中标人的一并退还");
        await finance.GoTo("/desk");
        await finance.Page.Locator(".is-counted [data-item=prepare_refunds]").AssertCount(0);

        await tenderee.OpenInboxTask("draft_contract");
        await tenderee.Fill(("#item-payment", "按月计量支付"));
        await tenderee.Attach("#contract-files", "合同.pdf", PilotCentreFixture.Pdf("合同"));
        await tenderee.Submit("draft_contract");
        await tenderee.Submit("sign_contract");
        await winner.OpenInboxTask("sign_contract");
        await winner.Submit("sign_contract");
    }

    private static async Task Refund(PilotCentreFixture pilot)
    {
        var (finance, second) = (pilot.Reception, pilot.Attestor);
        await finance.GoTo("/desk");
        await finance.Page.Locator(".is-counted [data-item=prepare_refunds]").AssertCount(1);
        await finance.OpenInboxTask("prepare_refunds");
        await finance.Submit("prepare_refunds");
        await second.OpenInboxTask("release_refunds");
        await second.Submit("release_refunds");

        var ledger = await pilot.Host.App.Services.GetRequiredService<IGrainFactory>()
            .GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(new TenderId(pilot.Tender), new LotId("001"))).View();
        var debits = Assert.Single(ledger.Batches).Refunds.Select((refund, index) => FormattableString.Invariant(
            $"2027-02-02 09:00:00,R{index},,{refund.Total.Fen / 100m:0.00},{refund.To.Name},{refund.To.Number},")
            + new RefundReference(1, index + 1));
        var statement = string.Join('\n', debits.Prepend("交易时间,流水号,收入,支出,对方户名,对方账号,用途"));
        await finance.OpenInboxTask("import_statement");
        await finance.Attach("#import_statement-file", "退款.csv", Encoding.UTF8.GetBytes(statement));
        await finance.Submit("import_statement");
    }

    private static async Task Archive(PilotCentreFixture pilot)
    {
        var attestor = pilot.Attestor;
        await attestor.CompleteTask("close_record");
        await attestor.OpenInboxTask("make_volume");
        await attestor.Submit("countersign_volume", "[data-command=make_volume] [data-do]");
        await attestor.Page.Locator("[data-part='1'] td:nth-of-type(2) time").AssertVisible();

        await Task.WhenAll(pilot.Organiser.LogIn(), pilot.Supervisor.LogIn());
        var left = await Task.WhenAll(new[] { pilot.Reception, pilot.Organiser, attestor, pilot.Supervisor }.Select(async one =>
        {
            await one.GoTo("/desk");
            return await one.Page.Locator(".is-counted").EvaluateAllAsync<string[]>(
                "(items) => items.map((item) => item.dataset.inboxKey)");
        }));
        Assert.Equal("", string.Join(' ', left.SelectMany(keys => keys)));
    }
}
