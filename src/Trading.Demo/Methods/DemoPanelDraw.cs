using System.Collections.Immutable;
using System.Globalization;
using Trading.Client.Messages;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Law;
using Trading.Grains.Rounds;

namespace Trading.Demo.Methods;

/// <summary>Draws the two experts of a three-member panel by the ordinary expert draw.</summary>
internal sealed class DemoPanelDraw(DemoTenderContext tender)
{
    private const string Pool = "test-groups";

    private const string Specialty = "A080101";

    private readonly DrawId _id = DrawId.Create($"{tender.Id}-E1");

    private DemoParticipants Cast => tender.Cast;

    /// <summary>
    /// Has the centre, purchaser and supervisor draw the experts for a panel that meets at the submission deadline. The
    /// drawn names stay encrypted.
    /// </summary>
    public async Task Draw()
    {
        await FillPool();
        var meeting = (await Cast.Tenderee.Client.Tender(tender.Id)).Schedule!.Opening;
        await Cast.Organisation.Client.OpenDraw(
            _id,
            new OpenDrawRequest(
                tender.Id, DemoTenderContext.Lot, Pool, Specialty, Take: 2, Reserve: 2, [], meeting, "测试市测试路 1 号"));
        await Cast.Supervisor.Client.CountersignDraw(_id);
        await WaitForStage(DrawStage.Rounds);
        await DemoDraw.RunAllRounds(tender, _id.Value, (person, step) => person.Client.Execute(_id, step));
        await WaitForStage(DrawStage.Sealed);
    }

    /// <summary>
    /// Decrypts the list of drawn experts. Returns the panel's members: those experts and the purchaser's
    /// representative.
    /// </summary>
    public async Task<ImmutableArray<DemoPerson>> Unseal()
    {
        await Cast.Supervisor.Client.ReleaseNames(_id, Cast.Supervisor.Locks[0].Key);
        await Cast.Organisation.Client.ReleaseNames(_id, Cast.Organisation.Locks[0].Key);
        await WaitForStage(DrawStage.Unsealed);
        var (room, names) = (await Cast.Tenderee.Client.Draw(_id), await Cast.Organisation.Client.DrawnNames(_id, "组建谈判小组（测试）"));
        var drawn = names.Names.Where(name => room.Indices.Contains(name.Index)).Select(name => ExpertEntry.Parse(name.Entry).Party);
        return [.. drawn.Select(party => Cast.Experts.Single(person => person.Party == party)), Cast.Committee[^1]];
    }

    private async Task FillPool()
    {
        await Cast.Reception.Client.Execute(DemoSpecialties.List);
        var ends = BeijingDay.Of(tender.Now).AddYears(1);
        ImmutableArray<Expert> experts =
        [
            .. Cast.Experts.Select((person, i) => new Expert(
                ExpertNumber.Create(string.Create(CultureInfo.InvariantCulture, $"E{i + 1:D4}")), person.Party, person.Certificate.Id, person.Name, null,
                [Specialty], "测试高级工程师", "000-00000000", ends, ends)),
        ];
        await Cast.Reception.Client.Execute(Pool, new EnterExperts(experts));
        await Cast.Attestation.Client.Execute(Pool, new ApproveExperts([.. experts.Select(expert => expert.Number)], tender.Now.AddYears(1)));
    }

    private Task WaitForStage(DrawStage stage) =>
        DemoTenderContext.WaitUntil(
            async () => (await Cast.Tenderee.Client.Draw(_id)).Stage == stage, $"the draw to become {stage}");
}
