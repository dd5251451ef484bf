using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Grains.Agencies;
using Trading.Grains.Records;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Agencies.Selections;

/// <summary>Read endpoints of the agency pools and selections (网上中介超市).</summary>
internal sealed class SelectionApi(
    ISelectionIndex selections, ISelectionArchives selectionRecords, IGrainFactory grains)
    : IApiService
{
    public async Task<IResult> Agencies(ApiRequestContext call) =>
        ApiResults.Json((await Pool(call, call.Pool).View()).Members.Values.ToImmutableArray());

    public Task<IResult> List(ApiRequestContext call) => Task.FromResult(ApiResults.Json(selections.Page(0, 500).ToImmutableArray()));

    public async Task<IResult> Room(ApiRequestContext call) => ApiResults.Json(await RoomOf(call));

    public async Task<IResult> Actions(ApiRequestContext call) =>
        await Grain(call).ActionsOf(call.Actor) is { } actions ? ApiResults.Json(actions) : throw new RefusedException(ApiRefusals.NotFound);

    public Task<IResult> DownloadArchive(ApiRequestContext call) => Task.FromResult(ApiResults.File(
        call.Http, selectionRecords.Open(IdOf(call)) ?? throw new RefusedException(ApiRefusals.NotFound), "application/zip", $"{IdOf(call)}.record.zip"));

    private async Task<SelectionRoom> RoomOf(ApiRequestContext call) =>
        await Grain(call).View() ?? throw new RefusedException(SelectionRefusal.SelectionUnknown);

    private static SelectionId IdOf(ApiRequestContext call) => call.Route("selection", SelectionId.Create);

    private ISelectionGrain Grain(ApiRequestContext call) => grains.GetGrain<ISelectionGrain>(IdOf(call).Value);

    private IAgencyPoolGrain Pool(ApiRequestContext call, string region) => grains.GetGrain<IAgencyPoolGrain>(region);
}
