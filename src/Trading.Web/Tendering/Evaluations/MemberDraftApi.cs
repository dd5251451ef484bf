using System.Buffers.Text;
using System.Globalization;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>
/// Reads and saves a committee member's encrypted draft. These calls record no event, access log entry or attendance,
/// so nobody else can observe them.
/// </summary>
internal sealed class MemberDraftApi(IMemberDraftStore memberDrafts) : IApiService
{
    private const string Path = "/api/tenders/{tender}/lots/{lot}/evaluation/draft";

    public static IEnumerable<ApiEndpoint> Endpoints =>
    [
        Get("member_draft", Path, RoleAccessRule.Of(Role.Expert, Role.Tenderee), "评委的加密草稿", "Returns the calling member's encrypted draft.",
            Use<MemberDraftApi>(api => api.Read)) with
        {
            Answer = typeof(MemberDraft), Query = [("known", "the version that the caller has; its content is left out")],
        },
        Post("save_member_draft", Path, RoleAccessRule.Of(Role.Expert, Role.Tenderee), "保存评委的加密草稿",
            "Replaces the calling member's encrypted draft if it still has the given version; otherwise returns the stored one.",
            Use<MemberDraftApi>(api => api.Save)) with
        {
            Content = typeof(MemberDraft), Answer = typeof(MemberDraftAnswer), BodyLimit = MemberDraft.MaximumLength + 1024,
        },
    ];

    private async Task<IResult> Read(ApiRequestContext call)
    {
        var draft = await memberDrafts.Read(call.Tender, call.Lot, call.Actor) ?? throw new RefusedException(ApiRefusals.NotFound);
        return ApiResults.Json(call.Query("known") == draft.Version.ToString(CultureInfo.InvariantCulture) ? draft with { Content = null } : draft);
    }

    private async Task<IResult> Save(ApiRequestContext call)
    {
        var (version, content) = await call.Body<MemberDraft>();
        if (content?.Length > MemberDraft.MaximumLength)
        {
            throw new RefusedException(ApiRefusals.TooLarge("draft", MemberDraft.MaximumLength));
        }

        var ciphertext = call.Parse(
            "content",
            content ?? "",
            text => text.Length > 0 && Base64.IsValid(text) ? text : throw new FormatException("Expected Base64."));
        return ApiResults.Json(
            await memberDrafts.Save(call.Tender, call.Lot, call.Actor, version, ciphertext) ?? throw new RefusedException(ApiRefusals.NotFound));
    }
}
