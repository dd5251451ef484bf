using Trading.Proofs.Tests.Certificates;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Pilot;

/// <summary>
/// Takes a works tender through everyday mistakes in browsers, with certificates issued by OpenSSL and no demo data.
/// The participants recover from each by following their inbox.
/// </summary>
public sealed class DetourTests
{
    [ChromiumFact]
    public async Task A_tender_survives_a_typo_a_new_clerk_a_silent_bidder_a_lost_winner_and_a_failed_lot()
    {
        using var ca = new OpenSslCa(CaCertificateLayout.Unlisted);
        await using var host = await CentreHost.StartWithCa(ca, OpenSslCa.UnlistedRules);
        await using var browser = await ChromiumLauncher.OpenScope();
        var pilot = await PilotCentreFixture.Open(host, browser, PilotCentreFixture.Issue(ca, host.Keys.Party.Value));

        await pilot.SkipGoLive();
        await pilot.Draft(CorrectionSteps.DraftWithMishaps);
        await pilot.Publish();
        await pilot.Bid(others: await pilot.Join(PilotCentreFixture.SilentBidder));
        await pilot.ReplaceClerk();
        await pilot.CorrectTypo();
        await pilot.SkipDraw();
        // Give the first bidder a new browser profile, as if it had moved to another computer with only its key file.
        await pilot.Join(pilot.Bidders[0].Credentials.Name, pilot.Bidders[0]);
        var openingActions = await pilot.OpenBids(pilot.DecideUndecryptedBid);
        await pilot.CheckUndecryptedBidNotice();
        await pilot.SkipEvaluation(await pilot.AppointCommittee(defersHandOver: true));
        await pilot.Award();
        await pilot.ReplaceWinner();
        await pilot.Retender();
        await pilot.CheckOutcome();

        // The opening may take at most 16 user actions, four of which deal with the bid that was not decrypted.
        Assert.InRange(openingActions, 1, 16);
        // The tenderee acts six times: it signs two mandates for the agency, accepts the role of key custodian, breaks
        // the tie and makes two awards.
        Assert.Equal(6, pilot.Tenderee.Actions);

        await pilot.CloseWithStandIn();
        // Each person types the passphrase once to register and once on each day on which that person uses the system.
        Assert.All(pilot.Everybody, person => Assert.InRange(person.Effort.Passphrases, 1, 4));
        Assert.Empty(pilot.Everybody.SelectMany(person => person.Browser.Errors));
    }
}
