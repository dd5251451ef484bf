using Trading.Application.Platform.Access;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using Trading.Web.Tendering.Credit;
using Trading.Web.Tendering.Tenders;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>The read endpoints in <see cref="ApiEndpointCatalog"/> for a committee's evaluation.</summary>
internal static class EvaluationEndpoints
{
    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("evaluation", "/api/tenders/{tender}/lots/{lot}/evaluation",
            RoleAccessRule.Of(Role.Expert, Role.Tenderee, Role.Organisation, Role.Attestation, Role.Supervisor), "评标室",
            "The evaluation of a lot as far as it is open to the caller.",
            Use<EvaluationApi>(api => api.Room)) with { Answer = typeof(EvaluationView) },
        .. MemberDraftApi.Endpoints,
        Get(
            "answer_file", "/api/tenders/{tender}/lots/{lot}/answer-files/{digest}",
            RoleAccessRule.Of(Role.Bidder, Role.Expert, Role.Tenderee, Role.Supervisor), "澄清答复附件",
            "A file that a bidder submitted with its answer, for itself, the lot's committee and the supervisor; access is logged.",
            Use<ClarificationAttachmentApi>(api => api.Download))
            with { MediaType = "application/octet-stream", OtherMediaTypes = ["application/pdf"] },
        Get("objection_file", "/api/tenders/{tender}/objection-files/{digest}", RoleAccessRule.LoggedIn, "异议附件",
            "Downloads an attachment of an objection, for the objector, the tenderee, its agency and the supervisor; access is logged.",
            Use<ObjectionApi>(api => api.Download))
            with { MediaType = "application/octet-stream", OtherMediaTypes = ["application/pdf"] },
        Get("credit_page", "/api/tenders/{tender}/lots/{lot}/credit-pages/{digest}", RoleAccessRule.Of(Role.Expert, Role.Tenderee, Role.Agency), "信用查询留存页面",
            "Downloads the saved page of a credit check, for the party that ran it; access is logged.",
            Use<CreditCheckEvidenceApi>(api => api.Page)) with { MediaType = "application/octet-stream", OtherMediaTypes = ["application/pdf"] },
    ];
}
