using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Contracts;
using Trading.Grains.Documents;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Contracts;

/// <summary>Endpoints of contract performance: public views, the parties' views and command attachments.</summary>
internal sealed class ContractApi(
    IContractIndex contracts, IContractArchives contractRecords, IDocumentStore documents, IGrainFactory grains)
    : IApiService
{
    private const string ActPath = "/api/contracts/{contract}/acts/";

    private const int ListLimit = 500;

    /// <summary>The roles that may read a contract. The roles of the contracting parties are listed first.</summary>
    public static readonly ImmutableArray<Role> Readers =
        [Role.Tenderee, Role.Agency, Role.Bidder, Role.Expert, Role.Attestation, Role.Supervisor, Role.Auditor];

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("contracts", "/api/contracts", RoleAccessRule.Anybody, "合同履行列表", "The last 500 contracts that are performed here.",
            Use<ContractApi>(api => api.List))
            with { Answer = typeof(ImmutableArray<PublicContract>) },
        Get("contract", "/api/contracts/{contract}", RoleAccessRule.Anybody, "合同履行", "Returns a contract's public details.",
            Use<ContractApi>(api => api.View)) with { Answer = typeof(PublicContract) },
        Get("own_contract", "/api/contracts/{contract}/mine", RoleAccessRule.Of([.. Readers]), "我的合同",
            "Returns the full contract to its parties, signatories and supervisors.",
            Use<ContractApi>(api => api.Own)) with { Answer = typeof(ContractView) },
        Get(
            "contract_paper", "/api/contracts/{contract}/files/{digest}", RoleAccessRule.Of([.. Readers]), "合同文书附件",
            "Downloads a contract attachment; access is logged.",
            Use<ContractApi>(api => api.Download))
            with { MediaType = "application/octet-stream" },
        Get("contract_record", "/api/contracts/{contract}/record", RoleAccessRule.Anybody, "合同公开档案",
            "Downloads a contract's latest public archive: proof that its events were recorded, and the required disclosures.",
            Use<ContractApi>(api => api.Record)) with { MediaType = "application/zip" },
        Get("restricted_contract_record", "/api/contracts/{contract}/restricted-record", RoleAccessRule.Of([.. Readers]), "合同受限档案",
            "Downloads a contract's restricted archive with all documents and signatures, for its parties and "
            + "supervisors; access is logged.",
            Use<ContractApi>(api => api.RestrictedRecord)) with { MediaType = "application/zip" },
        .. new CommandRoute(ActPath, call => IdOf(call).Value).ForAll<ContractCommand>(),
    ];

    private Task<IResult> List(ApiRequestContext call) =>
        Task.FromResult(ApiResults.Json(contracts.Page(1, ListLimit).Rows.Select(PublicContract.Of).ToImmutableArray()));

    private async Task<IResult> View(ApiRequestContext call) =>
        await Grain(call).View() is { } contract
            ? ApiResults.Json(contract)
            : throw new RefusedException(ApiRefusals.NotFound);

    private async Task<IResult> Own(ApiRequestContext call) =>
        await Grain(call).ViewFor(call.Actor) is { } contract ? ApiResults.Json(contract) : throw new RefusedException(ApiRefusals.NotFound);

    private Task<IResult> Record(ApiRequestContext call) => Task.FromResult(Zip(call, contractRecords.Open(IdOf(call)), ""));

    /// <summary>
    /// Returns the restricted archive to a caller who may read the contract. Experts are refused, because they only
    /// have to sign a document and can read it on the contract's page.
    /// </summary>
    private async Task<IResult> RestrictedRecord(ApiRequestContext call)
    {
        var record = await Grain(call).ViewFor(call.Actor) is null || call.Actor.Role == Role.Expert
            ? null
            : await contractRecords.OpenRestricted(IdOf(call), call.Aborted);
        if (record is not null)
        {
            await call.LogAccess(null, null, default);
        }

        return Zip(call, record, "-restricted");
    }

    private static IResult Zip(ApiRequestContext call, Stream? record, string form) => ApiResults.File(
        call.Http, record ?? throw new RefusedException(ApiRefusals.NotFound), "application/zip", $"{IdOf(call)}{form}.record.zip");

    private async Task<IResult> Download(ApiRequestContext call)
    {
        var digest = call.RouteDigest("digest");
        var file = await Grain(call).ViewFor(call.Actor) is { } contract
            ? contract.Papers.SelectMany(one => one.Paper.Files).Concat(contract.Securities.SelectMany(one => one.Files))
                .Concat(contract.Deliveries.SelectMany(one => one.Noted.Files ?? [])).FirstOrDefault(one => one.Digest == digest) : null;
        var content = file is null ? null : await documents.Open(digest, call.Aborted);
        if (content is null)
        {
            throw new RefusedException(ApiRefusals.NotFound);
        }

        await call.LogAccess(null, null, digest);
        return ApiResults.File(call.Http, content, "application/octet-stream", file!.Name);
    }

    private static ContractId IdOf(ApiRequestContext call) => call.Route("contract", ContractId.Create);

    private IContractGrain Grain(ApiRequestContext call) => grains.GetGrain<IContractGrain>(IdOf(call).Value);
}
