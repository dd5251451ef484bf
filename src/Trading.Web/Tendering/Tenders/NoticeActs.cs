using System.Collections.Immutable;
using Trading.Grains.Openings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Api;
using Trading.Web.Identity;

namespace Trading.Web.Tenders;

/// <summary>
/// 发布公告, 澄清修改: policy and schedule are signed by the tenderee before; the centre's own signature is the platform's to add,
/// since its key never leaves it.
/// </summary>
internal static class NoticeActs
{
    public static IEnumerable<ApiEndpoint> Endpoints =>
        [TenderEndpoints.Of<PublishTender, PublishTender>(Publish), TenderEndpoints.Of<AmendDocuments, AmendDocuments>(Amend)];

    public static async Task<PublishTender> Publish(ApiCall call, PublishTender notice)
    {
        await Plans.PlanApi.CheckLink(call, notice.Documents?.Plan);
        await call.Get<IOpeningReadiness>().CheckNotice(notice);
        var keys = call.Get<CentreKeys>();
        return notice with
        {
            Policy = Sign(keys, notice.Policy),
            Schedule = Sign(keys, notice.Schedule),
            Certificates = Add(keys, notice.Certificates),
            Successors = await Successors(call),
        };
    }

    public static async Task<AmendDocuments> Amend(ApiCall call, AmendDocuments change)
    {
        var keys = call.Get<CentreKeys>();
        return change with
        {
            Schedule = Sign(keys, change.Schedule),
            Certificates = Add(keys, change.Certificates),
            Successors = await Successors(call),
        };
    }

    /// <summary>Codes under which the tenderee goes on: who signs under one of them signs for it.</summary>
    private static async Task<ImmutableArray<PartyId>?> Successors(ApiCall call) =>
        await call.Get<IGrainFactory>().GetGrain<ITenderGrain>(call.Tender.Value).View() is { } tender
            ? (await call.Get<People>().View(tender.Tenderee, call.Aborted))?.Successors : null;

    private static SignedText Sign(CentreKeys keys, SignedText text)
    {
        var (own, signatures) = (keys.Centre.Signing.Id, text.Signatures.IsDefault ? [] : text.Signatures);
        return signatures.Any(signature => signature.Certificate == own) ? text
            : (text with { Signatures = signatures }).With(keys.Signer);
    }

    private static ImmutableArray<string> Add(CentreKeys keys, ImmutableArray<string> certificates)
    {
        var own = keys.Centre.Signing.ToPem();
        return certificates.IsDefault ? [own] : certificates.Contains(own) ? certificates : certificates.Add(own);
    }
}
