using Microsoft.Extensions.DependencyInjection;
using Trading.Client.Messages;
using Trading.Grains.Drafts;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Web.Tests.Application;

public sealed class DraftUseCaseTests
{
    private const string Key = "draft-1";

    [Fact]
    public async Task A_key_custodian_named_in_a_draft_is_validated_against_the_party_registrations()
    {
        await using var host = await UseCaseHost.Start();
        var tenderee = await host.NewParty("测试招标人1", 1, PartyKind.Tenderee, Role.Tenderee);
        var custodian = await host.NewPerson(tenderee, "测试保管人", Role.Custodian);
        var bidder = await host.NewParty("测试投标人一公司", 9, PartyKind.Bidder);
        await Start(host, tenderee);

        Assert.Equal("CustodianUnfit", await UseCaseHost.RefusalOf(Name(bidder.Actor, bidder, CustodianRole.Notary)));
        Assert.Equal("CustodianUnfit", await UseCaseHost.RefusalOf(Name(custodian, bidder, CustodianRole.Tenderee)));
        await Name(custodian, tenderee, CustodianRole.Tenderee);
        var draft = await host.GrainFactory.GetGrain<IDraftGrain>(Key).ViewFor(tenderee.Actor);
        Assert.Equal("测试招标人1", draft!.Custodians.Single().Name);
        Assert.Equal("FieldMoved", await UseCaseHost.RefusalOf(Name(custodian, tenderee, CustodianRole.Tenderee)));

        async Task Name(Actor sign, UseCaseUser encrypt, CustodianRole role) => await host.Send<NameCustodiansRequest, DraftCommand.NameCustodians>(
            Key, tenderee.Actor, new([], [new ChosenCustodian(role, sign.Party, sign.Certificate, encrypt.Encryption)]));
    }

    [Fact]
    public async Task Reception_cannot_accept_an_unsubmitted_draft_or_link_a_draft_to_an_unregistered_tender()
    {
        await using var host = await UseCaseHost.Start();
        var tenderee = await host.NewParty("测试招标人1", 1, PartyKind.Tenderee, Role.Tenderee);
        var reception = host.Staff(Role.Reception);
        await host.Send("T-1", reception, CommandPipelineTests.Registration);
        await Start(host, tenderee);

        Assert.Equal("NotRegistered", await UseCaseHost.RefusalOf(Accept("NO-SUCH")));
        Assert.Equal("DraftElsewhere", await UseCaseHost.RefusalOf(Accept("T-1")));
        Assert.Equal("DraftIncomplete", await UseCaseHost.RefusalOf(host.Send(Key, tenderee.Actor, new DraftCommand.HandInDraft(0))));

        async Task Accept(string tender) =>
            await host.Send<AcceptDraftRequest, DraftCommand.AcceptDraft>(Key, reception, new(TenderId.Create(tender), 0));
    }

    [Fact]
    public async Task A_discarded_draft_moves_to_the_finished_list_and_is_visible_only_to_its_owner()
    {
        await using var host = await UseCaseHost.Start();
        var tenderee = await host.NewParty("测试招标人1", 1, PartyKind.Tenderee, Role.Tenderee);
        var other = await host.NewParty("测试招标人2", 2, PartyKind.Tenderee, Role.Tenderee);
        await Start(host, tenderee);

        await host.Send(Key, tenderee.Actor, new DraftCommand.DiscardDraft("不再招标"));

        await host.WaitUntilIdle();
        var drafts = host.Services.GetRequiredService<IDraftIndex>();
        Assert.Empty(drafts.ActiveFor(tenderee.Actor));
        Assert.Equal(DraftId.Create(Key), Assert.Single(drafts.FinishedFor(tenderee.Actor, 1, 10).Rows).Id);
        Assert.Equal(0, drafts.FinishedFor(other.Actor, 1, 10).Total);
        Assert.Equal(0, drafts.FinishedFor(tenderee.Actor with { Role = Role.Reception }, 1, 10).Total);
    }

    private static async Task Start(UseCaseHost host, UseCaseUser tenderee) =>
        await host.Send(Key, tenderee.Actor, new DraftCommand.StartDraft(tenderee.Party, null, "works-comprehensive"));
}
