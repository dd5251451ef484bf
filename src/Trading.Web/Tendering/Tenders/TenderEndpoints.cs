using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Api;
using Trading.Web.Bidder;
using Trading.Web.Committee;
using Trading.Web.Credit;
using Trading.Web.Custody;
using Trading.Web.Invitations;
using Trading.Web.Opening;
using Trading.Web.Parties;
using Trading.Web.Selections;
using Trading.Web.Signing;

namespace Trading.Web.Tenders;

/// <summary>
/// The rows of <see cref="Acts"/> for what people do in a tender. Name, words, roles and finality are the command's own (<see cref="TenderAct"/>). Where the
/// platform completes an act, or something follows from it, its endpoint stands beside the code that does so; all others send on what came.
/// </summary>
internal static class TenderEndpoints
{
    public static IEnumerable<ApiEndpoint> All => ApiEndpoint.ActsOf(TenderAct.All, AsSent<TenderCommand>, Completed);

    private static IEnumerable<ApiEndpoint> Completed =>
    [
        Of<RegisterTender, RegisterTender>(async (call, request, command) =>
            await AgencyCredit.Complete(call, request.CommandId, await Retendering.Complete(
                call, await SelectionApi.Register(call, request, TenderNames.Validate(command))))),
        Of<ConfirmCustodianKeyRequest, ConfirmCustodianKey>((call, _, request) => SuccessionApi.ConfirmCustodian(call, request)),
        // An agency may bid on other tenders, and released clients confirm those openings without naming a role.
        Then<ConfirmOpening>(null) with { DefaultRole = Role.Bidder },
        CustodyActs.Endpoint, BiddingActs.Endpoint, CreditActs.Endpoint, ObjectionApi.Endpoint,
        Panels.PanelActs.Endpoint, AnswerFiles.Endpoint, StopActs.Endpoint, InvitationActs.Endpoint,
        .. NoticeActs.Endpoints, .. ContractActs.Endpoints, .. OpeningActs.Endpoints, .. EvaluationActs.Endpoints,
    ];

    /// <summary>An act of which the platform completes the command.</summary>
    /// <param name="prepare">Makes it of what was sent.</param>
    /// <param name="after">What follows once it is done, with the receipts; by default the receipt of the act.</param>
    /// <param name="explain">Says more of a refusal than the rules know.</param>
    public static ApiEndpoint Of<TContent, TCommand>(
        Func<ApiCall, ActRequest<TContent>, TContent, Task<TCommand>> prepare,
        Func<ApiCall, TCommand, Answer, Task<ImmutableArray<string>>>? after = null,
        Func<ApiCall, Refusal, Refusal>? explain = null)
        where TCommand : TenderCommand =>
        ApiEndpoint.Act<TContent, TCommand>(ApiEndpoint.TenderActs, call => ActPipeline.Serve(call, prepare, after, explain));

    /// <summary>An act that is sent on as it came, and from which something follows.</summary>
    public static ApiEndpoint Then<TCommand>(Func<ApiCall, TCommand, Answer, Task<ImmutableArray<string>>>? after) where TCommand : TenderCommand =>
        Of<TCommand, TCommand>((_, _, command) => Task.FromResult(command), after);

    private static ApiEndpoint AsSent<TCommand>() where TCommand : TenderCommand => Then<TCommand>(null);
}
