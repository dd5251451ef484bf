using System.Collections.Immutable;
using Trading.Application.Platform.Access;
using Trading.Grains.Agencies;
using Trading.Grains.Rounds;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using static Trading.Grains.Selections.SelectionCommand;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Agencies.Selections;

/// <summary>The endpoints in <see cref="ApiEndpointCatalog"/> for agency pools and selections.</summary>
internal static class SelectionEndpoints
{
    private static readonly RoleAccessRule Agencies = RoleAccessRule.Of(Role.Bidder, Role.Agency);

    private static readonly RoleAccessRule Owner = RoleAccessRule.Of(Role.Tenderee);

    private static readonly RoleAccessRule KeyShareHolders = RoleAccessRule.Of([.. SelectionKeyShareHolders.Roles]);

    private static readonly RoleAccessRule DrawParticipants = RoleAccessRule.Of(Role.Organisation, Role.Tenderee, Role.Supervisor);

    private static readonly CommandRoute Commands = new("/api/selections/{selection}/acts/", call => call.Route("selection", SelectionId.Create).Value);

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("agencies", "/api/agencies/{pool}", RoleAccessRule.Anybody, "中介机构库", "All agencies of a region, with credit, ratings and services.",
            Use<SelectionApi>(api => api.Agencies))
            with { Answer = typeof(ImmutableArray<AgencyMember>) },
        .. new CommandRoute("/api/agencies/{pool}/acts/", call => call.Pool).ForAll<AgencyCommand>(),

        Get("selections", "/api/selections", RoleAccessRule.Anybody, "选取项目列表", "The last 500 selections, failed ones too.",
            Use<SelectionApi>(api => api.List))
            with { Answer = typeof(ImmutableArray<SelectionRoom>) },
        Get("selection", "/api/selections/{selection}", RoleAccessRule.Anybody, "选取项目", "Returns a selection's public details.",
            Use<SelectionApi>(api => api.Room))
            with { Answer = typeof(SelectionRoom) },
        Get(
            "selection_hand", "/api/selections/{selection}/hand", RoleAccessRule.LoggedIn, "选取待办",
            "Returns the caller's available actions in a selection and the data they need.",
            Use<SelectionApi>(api => api.Actions))
            with { Answer = typeof(SelectionActions) },
        Get("selection_record", "/api/selections/{selection}/record", RoleAccessRule.Anybody, "选取档案",
            "Downloads the selection's archive (selection-record/1), from which anyone can replay it.",
            Use<SelectionApi>(api => api.DownloadArchive)) with { MediaType = "application/zip" },
        Commands.For<PublishSelection>(Owner, "发布选取公告", "The owner publishes what it needs and how an agency is selected.") with { IsFinal = true },
        Commands.For<ApproveSelection>(KeyShareHolders, "审核选取公告",
            "Approves the terms as the centre or the supervisor, who hold the key shares for the quotes."),
        Commands.For<AnnounceSelectionResumption>(
            RoleAccessRule.Of(Role.Organisation, Role.Supervisor), "公告恢复时间（中介选取）",
            "Announces when the time limits that an outage stopped start again."),
        Commands.For<ReturnSelection>(
            KeyShareHolders,
            "退回选取公告",
            "Ends the selection: rejects its terms or, by its authority, ends it once it has stalled.") with { IsFinal = true },
        Commands.For<EnterSelection>(Agencies, "报名", "An agency applies, with its sealed quote where quotes are asked for.")
            with { BodyLimit = 256 * 1024 },
        Commands.For<LeaveSelection>(Agencies, "撤回报名", "Withdraws an application before the deadline."),
        Round<CommitSecret>("选取抽取承诺", "Round 1: commits to a secret."),
        Round<HandInEnvelope>("选取抽取信封", "Round 2: submits the envelope that was committed to."),
        Round<RevealSecret>("选取抽取揭示", "Round 3: reveals the secret."),
        Round<RecoverSecret>("恢复选取抽取揭示", "Opens a share of a secret that another party withholds."),
        Commands.For<ReleaseQuotes>(KeyShareHolders, "启封报价",
            "Releases the caller's key share for all quotes.") with { BodyLimit = 256 * 1024 },
        Commands.For<ChooseAgency>(Owner, "择优选定", "The owner chooses from the short list and says why.") with { IsFinal = true },
        Commands.For<AcceptSelection>(Agencies, "确认中选", "The selected agency accepts, if the notice states a response period."),
        Commands.For<PrintSelectionLetter>(KeyShareHolders, "密封打印选取结果", "Approves a numbered printout of the result on a printing computer."),
        Commands.For<NoteSelectionLetter>(RoleAccessRule.Of(Role.Attestation, Role.Printer), "记录选取结果打印", "Records the outcome of printing a copy."),
        Commands.For<HandOverSelectionLetter>(RoleAccessRule.Of(Role.Attestation), "交出选取结果密封函", "Records the recipient of a printed copy."),
        Commands.For<RecordContract>(Owner, "登记服务合同", "Records the contract with the selected agency."),
        Commands.For<ConfirmContract>(Agencies, "确认服务合同", "The agency confirms the contract.") with { IsFinal = true },
        Commands.For<DeclineSelection>(Agencies, "放弃中选", "The agency declines the award; the next one takes its place.") with { IsFinal = true },
        Commands.For<PassOverAgency>(
            Owner,
            "视为放弃中选",
            "The owner passes over an agency that did not respond or confirm in time; the next one takes its place.") with { IsFinal = true },
        Commands.For<ReportService>(
            RoleAccessRule.Of(Role.Bidder, Role.Agency, Role.Tenderee),
            "报告服务完成",
            "The agency or the owner says that the service is done."),
        Commands.For<RateService>(Owner, "服务评价", "The owner rates the service."),
        Commands.For<MakeComplaint>(Agencies, "投诉选取结果", "An agency that applied complains about the result."),
        Commands.For<DecideComplaint>(RoleAccessRule.Of(Role.Supervisor), "处理选取投诉", "Decides on a complaint.") with { IsFinal = true },
    ];

    /// <summary>
    /// Declares the endpoint for one round of an agency selection's random draw. It uses the same command name as the
    /// corresponding round of an expert draw.
    /// </summary>
    private static ApiEndpoint Round<TStep>(string chinese, string english) where TStep : DrawCommand =>
        Commands.For(typeof(TStep), typeof(TakeRound), DrawParticipants, chinese, english)
            with { Path = Commands.Path + GrainJson.NameOf(typeof(TStep)) };
}
