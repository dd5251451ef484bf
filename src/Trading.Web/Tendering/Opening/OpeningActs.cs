using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Client.Messages;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Log;
using Trading.Grains.Openings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Web.Api;
using Trading.Web.Refusals;
using Trading.Web.Tenders;

namespace Trading.Web.Opening;

/// <summary>Commands of an opening to which the server adds a session or the results of its checks.</summary>
internal static class OpeningActs
{
    /// <summary>How long the beginning of an opening waits for the log's next batch before the host is told to come again.</summary>
    private static readonly TimeSpan LogPatience = TimeSpan.FromSeconds(90);

    public static IEnumerable<ApiEndpoint> Endpoints => All.Select(endpoint => endpoint with { IsWrittenDown = false });

    private static IEnumerable<ApiEndpoint> All =>
    [
        TenderEndpoints.Of<BeginOpeningRequest, BeginOpening>(Begin),
        TenderEndpoints.Of<ReleaseBidRequest, ReleaseBid>(Release) with { IsTimeCritical = true },
        TenderEndpoints.Of<HandInCopyRequest, HandInCopy>(HandInCopy),
        TenderEndpoints.Then<SignWindowShut>(AfterShutting),
        TenderEndpoints.Of<ReleaseSharesRequest, ReleaseShares>(ReleaseShares, AfterShares) with { BodyLimit = ApiLimits.AllBidsBytes },
        TenderEndpoints.Of<HandInSecretRequest, HandInSecret>(HandInSecret, AfterSecret),
        TenderEndpoints.Then<CloseShares>(AfterClosingShares),
        TenderEndpoints.Of<ReopenSessionRequest, ReopenSession>(Reopen, AfterReopening),
    ];

    public static async Task<BeginOpening> Begin(ApiCall call, BeginOpeningRequest begin)
    {
        var attestation = await call.Get<IKeyHolderCertificates>().Read(begin.AttestationCertificate, Role.Attestation, call.Aborted);
        var supervisor = await call.Get<IKeyHolderCertificates>().Read(begin.SupervisorCertificate, Role.Supervisor, call.Aborted);
        await call.Get<IOpeningReadiness>().CheckOpening(call.Tender, begin.Lot, call.Actor, begin.AcceptDamage == true, call.Aborted);
        await AwaitLog(call);
        var now = call.Get<TimeProvider>().GetUtcNow();
        var session = await call.Get<IOpeningDesk>().Begin(call.Tender, begin.Lot, attestation, supervisor, now, call.Aborted);
        return new BeginOpening(begin.Lot, session, await NewBlindKeys(call, begin.Lot));
    }

    /// <summary>Null unless the documents ask for blind marking item by item, and this is the lot's first opening.</summary>
    private static async Task<BlindKeys?> NewBlindKeys(ApiCall call, LotId lot)
    {
        var view = await call.Get<IGrainFactory>().GetGrain<ITenderGrain>(call.Tender.Value).View();
        if (view?.Documents?.Lots.FirstOrDefault(terms => terms.Lot == lot)?.IsBlindByItem != true || view.Lots.Any(one => one.Id == lot && one.Opening is not null))
        {
            return null;
        }

        var last = new byte[Digest.Size];
        call.Get<Entropy>()(last);
        return BlindKeys.Of(new Digest(last), call.Tender, lot);
    }

    public static async Task<ReleaseBid> Release(ApiCall call, ReleaseBidRequest release)
    {
        var checks = await call.Get<IOpeningDesk>()
            .CheckRelease(call.Tender, release.Lot, call.Actor.Party, release.Statement, call.Aborted);
        return new ReleaseBid(release.Lot, release.Statement, release.Certificate, checks);
    }

    public static async Task<HandInCopy> HandInCopy(ApiCall call, HandInCopyRequest copy)
    {
        var checks = await call.Get<IOpeningDesk>()
            .CheckCopies(call.Tender, copy.Lot, call.Actor.Party, copy.Copies, call.Aborted);
        foreach (var handedIn in copy.Copies)
        {
            await call.Get<IDocumentStore>().Hold(handedIn.Document, call.Aborted);
        }

        return new HandInCopy(copy.Lot, copy.Copies, checks);
    }

    public static async Task<ReleaseShares> ReleaseShares(ApiCall call, ReleaseSharesRequest shares)
    {
        var checks = await call.Get<IOpeningDesk>().CheckShares(call.Tender, shares.Lot, shares.Statement, call.Aborted);
        return new ReleaseShares(shares.Lot, shares.Statement, shares.Certificate, checks);
    }

    public static async Task<HandInSecret> HandInSecret(ApiCall call, HandInSecretRequest secret)
    {
        var checks = await call.Get<IOpeningDesk>()
            .CheckSecret(call.Tender, secret.Lot, call.Actor.Party, secret.Statement, call.Aborted);
        return new HandInSecret(secret.Lot, secret.Statement, secret.Certificate, checks);
    }

    public static async Task<ReopenSession> Reopen(ApiCall call, ReopenSessionRequest reopen)
    {
        await (await Committee(call, reopen.Lot) is null
            ? call.Get<IOpeningDesk>().Reopen(call.Tender, reopen.Lot, call.Actor.Role, reopen.Half, call.Aborted)
            : call.Get<IEvaluationDesk>().Reopen(call.Tender, reopen.Lot, call.Actor.Role, reopen.Half, call.Aborted));
        return new ReopenSession(reopen.Lot);
    }

    public static Task<ImmutableArray<string>> AfterShares(ApiCall call, ReleaseSharesRequest command, Answer answer) =>
        Look(call, command.Lot);

    public static Task<ImmutableArray<string>> AfterSecret(ApiCall call, HandInSecretRequest command, Answer answer) =>
        Look(call, command.Lot);

    public static Task<ImmutableArray<string>> AfterClosingShares(ApiCall call, CloseShares command, Answer answer) =>
        Look(call, command.Lot);

    /// <summary>Where no bid was released, nothing more is waited for.</summary>
    public static Task<ImmutableArray<string>> AfterShutting(ApiCall call, SignWindowShut command, Answer answer) =>
        Look(call, command.Lot);

    public static Task<ImmutableArray<string>> AfterReopening(ApiCall call, ReopenSessionRequest command, Answer answer)
    {
        call.Get<IEvaluationDesk>().Look(call.Tender, command.Lot);
        return Look(call, command.Lot);
    }

    private static Task<ImmutableArray<string>> Look(ApiCall call, LotId lot)
    {
        call.Get<IOpeningDesk>().OpenWhenReady(call.Tender, lot);
        return Task.FromResult<ImmutableArray<string>>([]);
    }

    /// <summary>The committee, where it is its key that is needed: null before there is one, and while second envelopes are opened.</summary>
    internal static async Task<EvaluationDossier?> Committee(ApiCall call, LotId lot)
    {
        var grain = call.Get<IGrainFactory>().GetGrain<ITenderGrain>(call.Tender.Value);
        return (await grain.Dossier(lot))?.Stage is LotStage.BidderRelease or LotStage.WindowShutting or LotStage.CustodianRelease
            ? null
            : await grain.EvaluationDossier(lot);
    }

    /// <summary>Every act before the opening is in the published log before anything is opened (sealing.md E).</summary>
    private static async Task AwaitLog(ApiCall call)
    {
        call.Get<IPublicLog>().PrepareForOpening();
        var last = 0L;
        await foreach (var recorded in call.Get<IJournal>().Read(StreamId.Of("tender", call.Tender.Value), cancellation: call.Aborted))
        {
            last = recorded.Position;
        }

        try
        {
            await call.Get<IPublicLog>().PendingPublished(last, call.Aborted).WaitAsync(LogPatience, call.Aborted);
        }
        catch (TimeoutException)
        {
            throw new RefusedException(OpeningRefusal.LogBehind);
        }
    }
}
