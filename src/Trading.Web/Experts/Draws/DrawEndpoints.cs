using System.Collections.Immutable;
using Trading.Application.Experts.Draws;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Evaluation.Tables;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Specialties;
using Trading.Proofs.Draws;
using Trading.Web.Experts.Specialties;
using Trading.Web.Platform.Api;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Experts.Draws;

/// <summary>The endpoints in <see cref="ApiEndpointCatalog"/> for expert pools and draws.</summary>
internal static class DrawEndpoints
{
    private const string PoolCommandPath = "/api/experts/{pool}/acts/";

    private static readonly RoleAccessRule Parties = RoleAccessRule.Of([.. DrawParties.Roles]);

    private static readonly RoleAccessRule PoolManagers = RoleAccessRule.Of(Role.Reception, Role.Attestation, Role.Supervisor);

    private static readonly RoleAccessRule SpecialtyEditors = RoleAccessRule.Of(Role.Reception, Role.SystemAdministrator);

    private static readonly CommandRoute Commands = new("/api/draws/{draw}/acts/", call => call.Route("draw", DrawId.Create).Value);

    public static IEnumerable<ApiEndpoint> All =>
    [
        Post("search_experts", "/api/experts/{pool}/searches", PoolManagers, "专家检索", "One page of an expert pool; access is logged.",
            Use<DrawApi>(api => api.Search))
            with { Content = typeof(PoolSearch), Answer = typeof(ExpertPage) },
        Get("expert_shares", "/api/experts/{pool}/shares", RoleAccessRule.Of(Role.Reception, Role.Organisation, Role.Attestation, Role.Supervisor), "专家共享",
            "Lists the regions with which a pool shares experts; contains no personal data.",
            Use<DrawApi>(api => api.ListSharingAgreements))
            with { Answer = typeof(ImmutableArray<PoolShare>) },
        Get("expert_workbook", "/api/experts/{pool}/workbook", PoolManagers, "导出专家库", "The whole pool as a workbook; access is logged.",
            Use<ExpertPoolFileApi>(api => api.Export))
            with { MediaType = TableFile.WorkbookMedia, Query = [("template", "true for a sheet without experts")] },
        Get(
            "expert_json", "/api/experts/{pool}/json", PoolManagers, "导出专家库",
            "Exports the pool as a JSON array of Expert in the import format; access is logged.",
            Use<ExpertPoolFileApi>(api => api.ExportJson))
            with { MediaType = "application/json", Query = [("template", "true for one element in which every member is an empty text")] },
        Get("expert_evidence", "/api/experts/{pool}/evidence/{digest}", RoleAccessRule.Of(Role.Expert, Role.Attestation, Role.Supervisor), "考评依据",
            "Downloads the evidence for a deduction, for the expert and the deciding officers; access is logged.",
            Use<DrawApi>(api => api.Evidence)) with { MediaType = "application/octet-stream" },
        Get("disqualified_experts", "/api/experts/{pool}/disqualified", RoleAccessRule.Anybody, "专家出库公告", "Lists disqualified experts and the reasons.",
            Use<DrawApi>(api => api.ListDisqualified))
            with { Answer = typeof(ImmutableArray<Disqualification>) },
        Post("read_experts", "/api/experts/{pool}/workbook", RoleAccessRule.Of(Role.Reception), "读取专家表",
            "Previews a workbook or JSON array of experts and reports invalid rows; nothing is imported.",
            Use<ExpertPoolFileApi>(api => api.ParseUpload))
            with
        {
            MediaType = TableFile.WorkbookMedia,
            OtherMediaTypes = ["application/json"],
            BodyLimit = ExpertPoolFileApi.Limit,
            Answer = typeof(ReadExperts)
        },
        Post("invitation", "/api/experts/invitations", RoleAccessRule.Anybody, "查看邀请", "Returns the invitation for an invitation code.",
            Use<InvitationApi>(api => api.View))
            with { Content = typeof(InvitationCodeRequest), Answer = typeof(InvitedExpert), Rate = RateLimitCategory.Door },
        .. new CommandRoute(PoolCommandPath, call => call.Pool).ForAll<ExpertCommand>(),

        Get("specialties", "/api/specialties", RoleAccessRule.Anybody, "专业分类", "Names of the specialties by which experts are drawn.",
            Use<SpecialtiesApi>(api => api.View))
            with { Answer = typeof(SpecialtiesView) },
        Get("specialty_workbook", "/api/specialties/workbook", RoleAccessRule.Anybody, "导出专业分类",
            "Exports the specialty classification as a workbook.", Use<SpecialtiesApi>(api => api.Export))
            with { MediaType = TableFile.WorkbookMedia },
        Post("read_specialties", "/api/specialties/workbook", SpecialtyEditors, "读取专业分类表", "Previews a workbook of specialties; nothing is imported.",
            SpecialtiesApi.ParseUpload)
            with { MediaType = TableFile.WorkbookMedia, BodyLimit = SpecialtiesApi.Limit, Answer = typeof(ReadSpecialties) },
        new CommandRoute("/api/specialties/acts/", _ => ISpecialtiesGrain.Key).For<EnterSpecialties>(),

        Get(
            "draws", "/api/draws", RoleAccessRule.Anybody, "抽取列表",
            "The last 500 draws, void ones too. Before its unsealing, a draw is listed only for its participants.",
            Use<DrawApi>(api => api.List))
            with { Answer = typeof(ImmutableArray<DrawRoom>) },
        Get("draw", "/api/draws/{draw}", RoleAccessRule.Anybody, "抽取室", "Returns a draw's details, without names. They are public from its unsealing.",
            Use<DrawApi>(api => api.Room))
            with { Answer = typeof(DrawRoom) },
        Get("draw_hand", "/api/draws/{draw}/hand", Parties, "抽取待办", "Returns the caller's available actions in a draw and the data they need.",
            Use<DrawApi>(api => api.Actions))
            with { Answer = typeof(DrawActions) },
        Get("draw_calls", "/api/draws/{draw}/calls", RoleAccessRule.Of(Role.Notifier), "通知名单",
            "Returns the contacts to call now, encrypted to the notifier's key, and the call script.",
            Use<DrawApi>(api => api.Calls))
            with { Answer = typeof(DrawCalls) },
        Commands.For<NoteTold>(RoleAccessRule.Of(Role.Notifier), "记录已通知", "Records that a drawn expert was notified, which starts the reply period."),
        Commands.For<NoteTry>(RoleAccessRule.Of(Role.Notifier), "记录无人接听", "Records an unanswered call; after two, the next reserve is called."),
        Commands.For<UndoAnswer>(RoleAccessRule.Of(Role.Notifier), "撤销应答记录", "Undoes a reply recorded by mistake, within one minute."),
        Commands.For<NoteReminded>(RoleAccessRule.Of(Role.Notifier), "记录已提醒", "Notes that an expert who will come was reminded within the last hour."),
        Get("draw_letter", "/api/draws/{draw}/letter", RoleAccessRule.Of(Role.Attestation, Role.Printer), "待打印的密封函",
            "Returns the pending letter to the printing computer, with both key shares encrypted to its key.",
            Use<DrawApi>(api => api.Letter)) with { Answer = typeof(LetterJob) },
        Commands.For<SendToPrinter>(
            RoleAccessRule.Of([.. DrawKeyShareHolders.Roles]),
            "密封打印：交出一半",
            "Sends the caller's key share for the letter to the printing computer."),
        Commands.For<NoteLetter>(RoleAccessRule.Of(Role.Attestation, Role.Printer), "记录密封函打印", "Records the outcome of printing a copy."),
        Commands.For<HandOverLetter>(RoleAccessRule.Of(Role.Attestation), "交出密封函", "Notes to whom a printed letter was handed over."),
        Commands.For<OpenLetter>(RoleAccessRule.Of(Role.Attestation), "当场开启密封函", "Notes that a letter was opened at the door."),
        Commands.For<CheckIn>(RoleAccessRule.Of(Role.Attestation), "专家签到", "Checks an expert in after an identity check."),
        Commands.For<NoteAnswer>(RoleAccessRule.Of(Role.Notifier), "记录应答", "Records a drawn expert's reply."),
        Get("draw_record", "/api/draws/{draw}/record", RoleAccessRule.Anybody, "抽取档案",
            "Downloads the draw's public archive (record/1), from which anyone can replay it.",
            Use<DrawApi>(api => api.DownloadArchive)) with { MediaType = "application/zip" },
        Post("restricted_draw_record", "/api/draws/{draw}/restricted-record", RoleAccessRule.Of(Role.Supervisor, Role.Auditor), "受限抽取档案",
            "Downloads the restricted archive with the unsealed names; needs a reason, which is logged.",
            Use<DrawApi>(api => api.DownloadRestrictedArchive))
            with { Content = typeof(ViewNamesRequest), MediaType = "application/zip" },
        Post("drawn_names", "/api/draws/{draw}/names", RoleAccessRule.Of([.. DrawnNamesAccess.Roles]), "查看已启封名单",
            "The names of an opened list, with a reason that is recorded.",
            Use<DrawApi>(api => api.Names))
            with { Content = typeof(ViewNamesRequest), Answer = typeof(DrawnNames) },
        Commands.For<OpenDraw>(RoleAccessRule.Of(Role.Organisation), "录入抽取条件", "Enters the conditions of a draw.")
            with { IsFinal = true },
        Commands.For<CountersignDraw>(RoleAccessRule.Of(Role.Supervisor), "会签抽取条件", "The supervisor agrees to the conditions.") with { IsFinal = true },
        Commands.For<RefuseTerms>(
            RoleAccessRule.Of([.. DrawKeyShareHolders.Roles]),
            "退回抽取条件",
            "Rejects the conditions, which ends the draw.") with { IsFinal = true },
        Commands.For<JoinDraw>(Parties, "参加抽取", "Joins the draw with the encryption certificate to which the other parties encrypt their envelopes."),
        Commands.For<CommitSecret>(Parties, "抽取承诺", "Round 1: commits to a secret."),
        Commands.For<HandInEnvelope>(Parties, "递交抽取信封", "Round 2: submits the envelope that was committed to."),
        Commands.For<RevealSecret>(Parties, "抽取揭示", "Round 3: reveals the secret."),
        Commands.For<RecoverSecret>(Parties, "恢复抽取揭示", "Opens a share of a secret that another party withholds."),
        Commands.For<PrintSheet>(RoleAccessRule.Of([.. DrawKeyShareHolders.Roles]), "密封打印", "Prints the numbered sheet of a sealed list, or a further copy.")
            with { IsFinal = true },
        Commands.For<AskAppointment>(RoleAccessRule.Of(Role.Organisation), "提出直接确定专家",
            "Asks the supervisor to allow direct appointment instead of the drawn experts, on a statutory ground.") with { IsFinal = true },
        Commands.For<AgreeToAppointment>(
            RoleAccessRule.Of(Role.Supervisor),
            "会签直接确定专家",
            "Approves direct appointment, which ends the draw.") with { IsFinal = true },
        Commands.For<RefuseAppointment>(RoleAccessRule.Of(Role.Supervisor), "不同意直接确定专家", "Rejects direct appointment; the drawn experts remain."),
        Commands.For<CancelMeeting>(RoleAccessRule.Of([.. DrawKeyShareHolders.Roles]), "取消评审",
            "Cancels the evaluation before the names are unsealed; the other key-share holder must confirm.")
            with { IsFinal = true },
        Commands.For<AnnounceDrawResumption>(
            RoleAccessRule.Of(Role.Organisation, Role.Supervisor), "公告恢复时间（专家抽取）",
            "Announces when the time limits that an outage stopped start again."),
        Commands.For<MoveMeeting>(RoleAccessRule.Of(Role.Organisation), "另定评审时间", "Reschedules an evaluation whose time passed during a suspension."),
        Commands.For<NoteDismissed>(RoleAccessRule.Of(Role.Notifier), "记录已告知取消", "Notes that an expert who knew of the meeting was told not to come."),
        Commands.For<RecoverPool>(RoleAccessRule.Of([.. DrawKeyShareHolders.Roles]), "恢复备选名单",
            "Releases the caller's key share for the frozen pool after a restart, so that the drawn names can be sealed."),
        Commands.For<ReleaseHalf>(RoleAccessRule.Of([.. DrawKeyShareHolders.Roles]), "启封名单",
            "Releases the caller's key share for the sealed list."),
    ];
}
