using Trading.Proofs.Tests.Certificates;
using Trading.Web.Tests.Support;
using Xunit.Abstractions;

namespace Trading.Web.Tests.Pilot;

/// <summary>
/// The end-to-end pilot test. It takes a county centre from an empty installation to an award using only browsers, with
/// certificates issued by OpenSSL and no demo data. Participants follow their checklist and inbox and recover from
/// everyday mistakes. The test prints each participant's counts of pages, clicks and fields.
/// </summary>
public sealed class PilotTests(ITestOutputHelper output)
{
    [ChromiumFact]
    public async Task Six_staff_set_up_a_new_centre_and_an_agency_completes_a_tender_by_following_inbox_tasks()
    {
        using var ca = new OpenSslCa(CaCertificateLayout.Unlisted);
        await using var host = await CentreHost.StartWithCa(ca, OpenSslCa.UnlistedRules);
        await using var browser = await ChromiumLauncher.OpenScope();
        var pilot = await PilotCentreFixture.Open(host, browser, PilotCentreFixture.Issue(ca, host.Keys.Party.Value));

        await pilot.AppointStaff();
        await pilot.PrepareEvaluations();
        await pilot.Draft(CorrectionSteps.DraftWithMishaps);
        await pilot.Publish();
        await pilot.Bid(others: await pilot.Join(PilotCentreFixture.SilentBidder));
        await pilot.ReplaceClerk();
        await pilot.CorrectTypo();
        await pilot.DrawExperts(oneDeclines: true);
        // Give the first bidder a new browser profile, as if it had moved to another computer with only its key file.
        await pilot.Join(pilot.Bidders[0].Credentials.Name, pilot.Bidders[0]);
        var openingActions = await pilot.OpenBids(pilot.DecideUndecryptedBid);
        await pilot.CheckUndecryptedBidNotice();
        await pilot.FormCommittee(defersHandOver: true);
        await pilot.Evaluate();
        await pilot.Award();
        await pilot.ReplaceWinner();
        await pilot.Retender();
        await pilot.CheckOutcome();

        output.WriteLine($"Actions in the opening: {openingActions}");
        foreach (var person in pilot.Everybody)
        {
            output.WriteLine($"{person.Credentials.Name}: {person.Effort}");
        }

        // The opening may take at most 16 user actions, four of which deal with the bid that was not decrypted.
        Assert.InRange(openingActions, 1, 16);
        // The tenderee acts six times: it signs two mandates for the agency, accepts the role of key custodian, breaks
        // the tie and makes two awards.
        Assert.Equal(6, pilot.Tenderee.Actions);
        // Each person types the passphrase once to register and once on each day on which that person uses the system.
        Assert.All(pilot.Everybody.Except([pilot.AuditAdministrator]), person => Assert.InRange(person.Effort.Passphrases, 1, 4));

        await pilot.CloseWithStandIn();
        Assert.Empty(pilot.Everybody.SelectMany(person => person.Browser.Errors));
    }
}
