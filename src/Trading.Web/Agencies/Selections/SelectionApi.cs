using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Grains.Agencies;
using Trading.Grains.Records;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Web.Api;

namespace Trading.Web.Selections;

/// <summary>Read endpoints of the agency pools and selections (网上中介超市).</summary>
internal sealed class SelectionApi(
    ISelections selections, ISelectionRecords selectionRecords, IGrainFactory grains)
    : IApiService
{
    public async Task<IResult> Agencies(ApiCall call) =>
        Answers.Json((await Pool(call, call.Pool).View()).Members.Values.ToImmutableArray());

    public Task<IResult> List(ApiCall call) => Task.FromResult(Answers.Json(selections.Page(0, 500).ToImmutableArray()));

    public async Task<IResult> Room(ApiCall call) => Answers.Json(await RoomOf(call));

    public async Task<IResult> Actions(ApiCall call) =>
        await Grain(call).ActionsOf(call.Actor) is { } actions ? Answers.Json(actions) : throw new RefusedException(Problems.NotFound);

    public Task<IResult> Record(ApiCall call) => Task.FromResult(Answers.File(
        call.Http, selectionRecords.Open(IdOf(call)) ?? throw new RefusedException(Problems.NotFound), "application/zip", $"{IdOf(call)}.record.zip"));

    private async Task<SelectionRoom> RoomOf(ApiCall call) => await Grain(call).View() ?? throw new RefusedException(SelectionRefusal.SelectionUnknown);

    private static SelectionId IdOf(ApiCall call) => call.Route("selection", SelectionId.Create);

    private ISelectionGrain Grain(ApiCall call) => grains.GetGrain<ISelectionGrain>(IdOf(call).Value);

    private IAgencyPoolGrain Pool(ApiCall call, string region) => grains.GetGrain<IAgencyPoolGrain>(region);
}
