using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Grains.Drafts;
using Trading.Grains.Shell;
using Trading.Web.Api;
using static Trading.Grains.Drafts.DraftCommand;
using static Trading.Web.Api.ApiEndpoint;

namespace Trading.Web.Drafting;

/// <summary>The rows of <see cref="Acts"/> for what is written before a notice.</summary>
internal static class DraftEndpoints
{
    private const string ActPath = "/api/drafts/{draft}/acts/";

    private static readonly Access DraftWriters = Access.Of(Role.Tenderee, Role.Agency);

    private static readonly Access DraftReaders = Access.Of(Role.Tenderee, Role.Agency, Role.Reception, Role.Organisation);

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("drafts", "/api/drafts", DraftReaders, "草稿列表", "The drafts that are open to the caller.", DraftApi.List)
            with { Answer = typeof(ImmutableArray<DraftRow>) },
        Get("draft", "/api/drafts/{draft}", DraftReaders, "草稿", "A draft with what it would publish.", DraftApi.View)
            with { Answer = typeof(DraftView) },
        Post("check_draft", "/api/drafts/{draft}/checks", DraftReaders, "逐项检查草稿",
            "Validates a draft with the given field values; nothing is stored.", DraftApi.Check)
            with { Content = typeof(DraftCheckRequest), Answer = typeof(DraftCheckAnswer) },
        Get("draft_file", "/api/drafts/{draft}/files/{digest}", DraftReaders, "草稿文件", "A file of a draft, in any of its versions.",
            DraftApi.File) with { MediaType = "application/octet-stream" },
        Post("draft_bill", "/api/drafts/{draft}/files/{digest}/bill", DraftReaders, "清单读取预览",
            "Previews a bill under a column mapping and stores nothing; put_file with columns confirms the mapping.", DraftBills.Preview)
            with { Content = typeof(BillColumns), Answer = typeof(BillPreview) },
        .. DraftIssuing.Endpoints(DraftReaders),
        Get("custodian_candidates", "/api/custodians/{party}", DraftWriters, "可选保管人",
            "Lists a party's people who can be custodians.",
            DraftActs.Candidates) with { Answer = typeof(CustodianCandidates) },
        DraftAct<StartDraft, StartDraft>(DraftWriters, "新建草稿", "Starts a draft of a notice from a template, a published tender or a lot that failed.", DraftActs.StartDraft),
        DraftAct<StartAmendmentRequest, StartAmendment>(DraftWriters, "新建澄清修改", "Starts a change of a published tender.",
            DraftActs.StartAmendment),
        DraftAct<ChangeFields>(DraftWriters, "填写草稿", "Updates fields and reports any that another user changed concurrently."),
        DraftAct<NameCustodiansRequest, NameCustodians>(DraftWriters, "选定保管人", "Names the custodians of a draft.",
            DraftActs.NameCustodians),
        DraftAct<PutFileRequest, PutFile>(DraftWriters, "上传草稿文件", "Adds an uploaded file as the next version under its name.",
            DraftActs.PutFile),
        DraftAct<DropFile>(DraftWriters, "撤下草稿文件", "Removes a file; its versions stay in the history."),
        DraftAct<HandInDraft>(DraftWriters, "提交受理", "Submits a draft to reception."),
        DraftAct<ReturnDraft>(Access.Of(Role.Reception, Role.Organisation), "退回草稿", "Returns a draft with remarks."),
        DraftAct<AcceptDraftRequest, AcceptDraft>(Access.Of(Role.Reception), "按草稿受理登记",
            "Records which tender was registered from a draft.", DraftActs.Accept),
        DraftAct<SignDraft, SignDraft>(DraftWriters, "招标人签名", "The tenderee or its mandated agency signs policy and schedule of a draft.",
            DraftActs.Sign),
        DraftAct<OfferTemplate, OfferTemplate>(Access.Of(Role.Organisation), "列为中心范本", "Offers the terms of a published notice as a template of the centre.",
            DraftActs.OfferTemplate),
        DraftAct<WithdrawTemplate>(Access.Of(Role.Organisation), "撤下中心范本", "Withdraws a template of the centre."),
        DraftAct<DiscardDraft>(DraftWriters, "作废草稿", "Discards a draft that was not registered."),
    ];

    private static ApiEndpoint DraftAct<TCommand>(Access access, string chinese, string english) where TCommand : DraftCommand =>
        DraftAct<TCommand, TCommand>(access, chinese, english, (_, command) => Task.FromResult(command));

    private static ApiEndpoint DraftAct<TContent, TCommand>(
        Access access, string chinese, string english, Func<ApiCall, TContent, Task<TCommand>> prepare)
        where TCommand : DraftCommand
    {
        var name = GrainJson.NameOf(typeof(TCommand));
        return Post(name, ActPath + name, access, chinese, english, call => DraftApi.Serve(call, prepare))
            with { Content = typeof(ActRequest<TContent>), Answer = typeof(ActAnswer) };
    }
}
