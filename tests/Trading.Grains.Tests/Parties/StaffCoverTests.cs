using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Support.TestParty;

using Story = Trading.Grains.Tests.Support.Given<
    Trading.Grains.Parties.Party,
    Trading.Grains.Parties.PartyCommand,
    Trading.Grains.Parties.PartyEvent,
    Trading.Grains.Parties.PartyRules>;

namespace Trading.Grains.Tests.Parties;

public sealed class StaffCoverTests
{
    private static readonly TestParty Centre = new(3, "测试交易中心", PartyKind.Centre, encryptionKeys: 0);
    private static readonly Certificate Deputy = Centre.Issue(CertificateUsage.Sign);
    private static readonly Certificate Security = Centre.Issue(CertificateUsage.Sign);
    private static readonly Certificate Auditor = Centre.Issue(CertificateUsage.Sign);
    private static readonly Certificate Officer = Centre.Issue(CertificateUsage.Sign);
    private static readonly Certificate Clerk = Centre.Issue(CertificateUsage.Sign);

    private static readonly Story Staffed = new (Certificate Person, Role[] Roles)[]
    {
        (Deputy, [Role.SystemAdministrator]), (Security, [Role.SecurityAdministrator]), (Auditor, [Role.AuditAdministrator]),
        (Officer, [Role.Attestation, Role.Finance, Role.Custodian]), (Clerk, [Role.Reception]),
    }
    .SelectMany(one => one.Roles.Select(PartyCommand (role) => new GrantRole(one.Person.Id, role))
        .Prepend(new AddCertificate(one.Person.ToPem(), Trusted)))
    .Prepend(Centre.Register())
    .Aggregate(Story.Nothing(Centre.Code), (story, command) => story.Done(By(command) with { Actor = Actor.Platform }));

    private static readonly Story Covered = Staffed.Done(By(new AssignCover(Deputy.Id, Officer.Id)));

    [Fact]
    public void The_deputy_has_the_officers_roles_instead_of_its_own_until_the_cover_ends()
    {
        Assert.Equal([Role.Attestation, Role.Finance], Covered.State.RolesOf(Deputy.Id).AsEnumerable());
        Assert.Equal([Role.SystemAdministrator], Covered.Done(By(new EndCover(Deputy.Id))).State.RolesOf(Deputy.Id).AsEnumerable());
        Staffed.Refused(By(new EndCover(Deputy.Id)), PartyRefusal.CoverUnknown);
    }

    [Fact]
    public void Only_a_system_administrator_covers_and_only_for_one_officer()
    {
        Assert.All([Security, Auditor, Clerk], one => Staffed.Refused(By(new AssignCover(one.Id, Officer.Id)), PartyRefusal.CoverUnfit));
        Staffed.Refused(By(new AssignCover(Deputy.Id, Auditor.Id)), PartyRefusal.CoverUnfit);
        Staffed.Refused(By(new AssignCover(Deputy.Id, Officer.Id), Deputy, Role.SystemAdministrator), PartyRefusal.NotThisActor);
        Covered.Refused(By(new AssignCover(Deputy.Id, Clerk.Id)), PartyRefusal.CoverInForce);
        Covered.Refused(By(new GrantRole(Deputy.Id, Role.Notifier)), PartyRefusal.CoverInForce);
    }

    [Fact]
    public void A_cover_does_not_vacate_the_deputys_office()
    {
        Covered.Refused(By(new RevokeCertificate(Deputy.Id, "测试")), PartyRefusal.LastAdministrator);
        Covered.Refused(By(new GrantRole(Centre.Signing.Id, Role.SystemAdministrator)), PartyRefusal.AdministratorsTogether);
        Covered.Refused(By(new EndCover(Deputy.Id), Clerk, Role.Reception), PartyRefusal.NotThisActor);
        Covered.Done(By(new EndCover(Deputy.Id), Deputy, Role.Attestation));
    }

    [Fact]
    public void A_person_is_never_given_a_colleagues_or_an_expired_encryption_key()
    {
        var party = PartyView.Of(Staffed.State)!;
        var (officer, clerk) = (party.Live(Officer.Id)! with { Name = "见证员" }, party.Live(Clerk.Id)! with { Name = "受理员" });
        var key = officer with { Id = default, Usage = CertificateUsage.Encrypt };
        party = party with { Certificates = [officer, clerk, key] };

        Assert.Equal([key], party.EncryptionKeysOf(officer, Start));
        Assert.Empty(party.EncryptionKeysOf(clerk, Start));
        Assert.Empty(party.EncryptionKeysOf(officer, key.NotAfter.AddSeconds(1)));
    }

    private static Act<PartyCommand> By(PartyCommand command, Certificate? person = null, Role role = Role.SecurityAdministrator) =>
        new(CommandId.Create("c"), new Actor(Centre.Id, (person ?? Security).Id, role), Start, command);
}
