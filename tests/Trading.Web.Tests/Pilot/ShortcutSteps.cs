using Trading.Client;
using Trading.Demo;
using Trading.Grains.Experts;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Pilot;

/// <summary>
/// Cheap stand-ins for the go-live, the expert draw and the evaluation, which <see cref="ActionCountTests"/> takes in
/// browsers.
/// </summary>
internal static class ShortcutSteps
{
    private static readonly LotId Lot = LotId.Create("001");

    /// <summary>
    /// Gives the staff and the parties their roles through the API. No notice is published without a telephone.
    /// </summary>
    public static async Task SkipGoLive(this PilotCentreFixture pilot)
    {
        var host = pilot.Host;
        await pilot.BeginDay(1, 4);
        using var centre = host.Client();
        await centre.Login(new ClientIdentity(host.Keys.Centre.SigningKey, host.Keys.Centre.Signing, host.Keys.Party));
        (PilotParticipant Person, PartyKind Kind, Role[] Roles)[] people =
        [
            (pilot.Reception, PartyKind.Centre, [Role.Reception, Role.Finance]),
            (pilot.Organiser, PartyKind.Centre, [Role.Organisation]),
            (pilot.Attestor, PartyKind.Centre, [Role.Attestation, Role.Finance, Role.Custodian]),
            (pilot.Supervisor, PartyKind.Supervisor, [Role.Supervisor, Role.Custodian]),
            (pilot.Tenderee, PartyKind.Tenderee, [Role.Tenderee, Role.Custodian]),
            (pilot.Agency, PartyKind.Agency, [Role.Agency]),
        ];
        foreach (var (person, kind, roles) in people)
        {
            var user = UserOf(host, person.Credentials, person.Credentials.Code!);
            if (kind == PartyKind.Centre)
            {
                await centre.AddCertificate(user.Identity.Certificate);
                await centre.AddCertificate(user.Encryption);
            }
            else
            {
                await user.Client.Register(
                    user.Identity, kind, person.Credentials.Name, [user.Encryption], ContactOf(person.Credentials));
            }

            await host.Grant(user, [.. roles]);
        }

        await StartPool(pilot);
        await Task.WhenAll(pilot.SystemAdministrator.LogIn(), pilot.Reception.LogIn(), pilot.Attestor.LogIn());
        await pilot.EnterServicePhone();
        await pilot.SystemAdministrator.Leave();
    }

    /// <summary>Begins the opening day without drawing experts.</summary>
    public static Task SkipDraw(this PilotCentreFixture pilot) =>
        pilot.BeginDay(1, 27, pilot.Organiser, pilot.Supervisor, pilot.Agency, pilot.Attestor, pilot.Reception);

    /// <summary>Registers five experts through the API. The organiser appoints them, and the supervisor agrees.</summary>
    /// <param name="defersHandOver">Whether the organiser declines to sign the handover with the committee.</param>
    public static async Task<CentreClient[]> AppointCommittee(
        this PilotCentreFixture pilot, bool defersHandOver = false)
    {
        const string Form = "[data-command=form_committee]";
        var (organiser, members) = (pilot.Organiser, new List<CentreClient>());
        await pilot.ImportDeposits();
        foreach (var (index, expert) in pilot.Appointees.Index())
        {
            var user = UserOf(pilot.Host, expert, $"P{index + 1:D17}");
            await user.Client.Register(user.Identity, PartyKind.Expert, expert.Name, [], ContactOf(expert));
            await pilot.Host.Grant(user, [Role.Expert]);
            await user.Client.Login(user.Identity);
            members.Add(user.Client);
        }

        await pilot.Host.WaitUntilIdle();
        await organiser.OpenInboxTask("form_committee");
        foreach (var expert in pilot.Appointees)
        {
            await organiser.Click($"{Form} [data-form-entry]:has-text('{expert.Name}') legend input");
        }

        await organiser.Fill(
            ($"{Form} [data-name=ground]", "complex"), ($"{Form} [data-name=appointed]", "技术复杂，直接确定。"));
        await (defersHandOver ? organiser.Click("[data-name=defers_hand_over]") : Task.CompletedTask);
        await organiser.Send(defersHandOver ? "form_committee" : "hand_over", $"{Form} [data-do]");
        await Task.WhenAll(organiser.Leave(), pilot.Reception.Leave());
        using var supervisor = await LogIn(pilot.Host, pilot.Supervisor, Role.Supervisor);
        await supervisor.Execute(TenderId.Create(pilot.Tender), new AnswerHold(Lot, 1, IsApproved: true, "同意直接确定"));
        return [.. members];
    }

    /// <summary>Evaluates through the API. The first two bids get the same scores, and the third gets less.</summary>
    public static async Task SkipEvaluation(this PilotCentreFixture pilot, CentreClient[] members)
    {
        var tender = TenderId.Create(pilot.Tender);
        var committee = new DemoCommittee(tender, Lot, members);
        await committee.RunUntil("commit_sheet");
        foreach (var (seat, member) in members.Index())
        {
            await member.CommitSheet(tender, Lot,
            [
                .. from bidder in pilot.Bidders.Index()
                   from item in new (string Id, int Score)[] { ("plan", 16), ("schedule", 8), ("record", 7) }
                   select new Mark(
                       bidder.Item.Credentials.Code!, item.Id, item.Score + (bidder.Index < 2 ? 1 : 0) + (seat / 10m)),
            ]);
        }

        await committee.Finish(async () =>
            (await members[0].Evaluation(tender, Lot)).Stage == Grains.Evaluations.EvaluationStage.Completed);
    }

    /// <summary>The agency is asked to request a draw only if the centre has a pool.</summary>
    private static async Task StartPool(PilotCentreFixture pilot)
    {
        var (host, number, ends) = (pilot.Host, ExpertNumber.Create("E0001"), new DateOnly(2028, 1, 1));
        var expert = await host.NewParty("测试在库专家", $"P{99:D17}", PartyKind.Expert, Role.Expert);
        var entry = new Expert(
            number, expert.Party, expert.Identity.Certificate.Id, "测试在库专家", null, [PilotCentreFixture.Specialty],
            "测试高级工程师", "000-00000099", ends, ends);
        using var reception = await LogIn(host, pilot.Reception, Role.Reception);
        using var attestor = await LogIn(host, pilot.Attestor, Role.Attestation);
        await reception.Execute("main", new EnterExperts([entry]));
        await attestor.Execute("main", new ApproveExperts([number], host.Clock.GetUtcNow().AddYears(1)));
    }

    private static async Task<CentreClient> LogIn(CentreHost host, PilotParticipant officer, Role role)
    {
        var user = UserOf(host, officer.Credentials, officer.Credentials.Code!);
        user.Client.Role = role;
        await user.Client.Login(user.Identity);
        return user.Client;
    }

    private static PartyContact ContactOf(Credentials person) => new($"{person.Name}联系人", "000-00000009");

    /// <summary>
    /// Reads a key file: a certificate and its key for signing, then a pair for encryption if there is one.
    /// </summary>
    private static TestUser UserOf(CentreHost host, Credentials person, string party)
    {
        var pairs = person.Keys.Split("-----END ENCRYPTED PRIVATE KEY-----")[..^1]
            .Select(pair => pair + "-----END ENCRYPTED PRIVATE KEY-----\n")
            .Select(pair => (
                Certificate: Certificate.ReadAll(pair).Single(), Key: KeyFile.Read(pair, PilotParticipant.Passphrase)))
            .ToArray();
        var identity = new ClientIdentity(pairs[0].Key, pairs[0].Certificate, PartyId.Create(party));
        return new TestUser(host.Client(), identity, pairs[^1].Key, pairs[^1].Certificate);
    }
}
