using System.Collections.Frozen;
using System.Reflection;
using Trading.Grains.Shell;

namespace Trading.Grains.Acts;

/// <summary>Titles by event or command type, for display and text search.</summary>
public static class AuditTrailTitles
{
    private static readonly FrozenDictionary<string, TitleAttribute> Declared = (
        from type in typeof(AuditTrailTitles).Assembly.GetTypes()
        let title = type.GetCustomAttribute<TitleAttribute>()
        where title is not null
        select KeyValuePair.Create(GrainJson.NameOf(type), title)).ToFrozenDictionary(StringComparer.Ordinal);

    private static readonly FrozenDictionary<string, (string Chinese, string English)> Titles =
        new Dictionary<string, (string, string)>
        {
            // Experts and draws (专家与抽取)
            ["draw_opened"] = ("录入抽取条件", "Draw opened"),
            ["draw_countersigned"] = ("会签抽取条件", "Draw countersigned"),
            ["pool_frozen"] = ("冻结备选名单", "Pool frozen"),
            ["party_committed"] = ("抽取承诺", "Draw committed"),
            ["record_fixed"] = ("抽取记录锁定", "Draw record fixed"),
            ["envelope_handed_in"] = ("递交抽取信封", "Draw envelope submitted"),
            ["share_opened"] = ("恢复抽取揭示", "Draw share opened"),
            ["secret_revealed"] = ("抽取揭示", "Draw revealed"),
            ["rounds_voided"] = ("抽取作废", "Draw voided"),
            ["places_drawn"] = ("抽出序号", "Positions drawn"),
            ["names_sealed"] = ("密封名单", "Names sealed"),
            ["places_passed_over"] = ("同一单位只取一人", "Positions skipped for a shared employer"),
            ["contacts_sealed"] = ("密封通知名单", "Contacts sealed"),
            ["seat_told"] = ("已通知专家", "Expert notified"),
            ["seat_answered"] = ("专家应答", "Expert answered"),
            ["sheet_printed"] = ("密封打印", "Sheet printed"),
            ["reprint_asked"] = ("提出加印", "Reprint requested"),
            ["half_released"] = ("启封一半", "Key share released"),
            ["names_unsealed"] = ("启封名单", "Names unsealed"),
            ["letter_sealed"] = ("密封专家函", "Letter sealed"),
            ["letter_half_sent"] = ("密封打印：交出一半", "Key share sent to the printer"),
            ["letter_noted"] = ("记录密封函", "Sealed letter recorded"),
            ["seat_tried"] = ("无人接听", "Call not answered"),
            ["answer_undone"] = ("撤销应答记录", "Recorded answer undone"),
            ["seat_reminded"] = ("已提醒专家", "Expert reminded"),
            ["expert_checked_in"] = ("专家签到", "Expert checked in"),
            ["party_joined"] = ("参加抽取", "Party joined the draw"),
            ["appointment_asked"] = ("提出直接确定专家", "Appointment of experts requested"),
            ["appointment_agreed"] = ("会签直接确定专家", "Appointment of experts countersigned"),
            ["appointment_refused"] = ("不同意直接确定专家", "Appointment of experts refused"),
            ["cancellation_asked"] = ("提出取消评审", "Cancellation of the evaluation requested"),
            ["seat_dismissed"] = ("已告知专家取消", "Expert notified of the cancellation"),
            ["draw_held"] = ("抽取暂停", "Draw suspended with its tender"),
            ["draw_resumed"] = ("抽取恢复", "Draw resumed"),
            ["meeting_moved"] = ("另定评审时间", "Evaluation rescheduled"),
            ["selection_held"] = ("选取暂停", "Selection suspended with its tender"),
            ["selection_resumed"] = ("选取恢复", "Selection resumed"),
            ["draw_ended"] = ("抽取终止", "Draw ended"),
            ["selection_published"] = ("发布选取公告", "Selection published"),
            ["selection_approved"] = ("审核选取公告", "Selection approved"),
            ["agency_entered"] = ("机构报名", "Agency entered"),
            ["agency_left"] = ("撤回报名", "Agency withdrew its entry"),
            ["entries_closed"] = ("报名截止", "Entries closed"),
            ["round_taken"] = ("选取抽取步骤", "Draw step recorded"),
            ["agencies_drawn"] = ("抽出机构", "Agencies drawn"),
            ["agencies_listed"] = ("形成入围名单", "Agencies listed"),
            ["quotes_released"] = ("启封报价", "Quotes released"),
            ["quotes_opened"] = ("报价开启", "Quotes opened"),
            ["agency_selected"] = ("选定机构", "Agency selected"),
            ["selection_declined"] = ("放弃中选", "Selection declined"),
            ["agency_passed_over"] = ("逾期未确认，视为放弃中选", "Agency passed over"),
            ["contract_recorded"] = ("登记服务合同", "Service contract recorded"),
            ["contract_confirmed"] = ("确认服务合同", "Contract confirmed"),
            ["service_reported"] = ("报告服务完成", "Service reported"),
            ["service_rated"] = ("服务评价", "Service rated"),
            ["complaint_made"] = ("投诉选取结果", "Complaint made"),
            ["complaint_decided"] = ("处理选取投诉", "Complaint decided"),
            ["selection_failed"] = ("选取未成交", "Selection failed"),

            // Trusted timestamps (时间戳)
            ["checkpoint_stamped"] = ("日志加盖时间戳", "Log timestamped"),
            ["stamp_renewed"] = ("续盖时间戳", "Timestamp renewed"),
            ["stamps_missed"] = ("时间戳服务无应答", "Timestamping services unavailable"),

            // Certificate revocation lists (吊销列表)
            ["revocation_list_taken"] = ("取得证书吊销列表", "Certificate revocation list downloaded"),
            ["revocation_list_missed"] = ("未取得证书吊销列表", "Certificate revocation list unavailable"),

            // System administration (系统)
            ["holidays_entered"] = ("录入放假安排", "Holiday notice entered"),
            ["holidays_confirmed"] = ("放假安排经复核生效", "Holiday notice confirmed"),
            ["holidays_returned"] = ("退回放假安排", "Holiday notice returned"),
            ["notice_put_up"] = ("发布系统公告", "System notice published"),
            ["notice_taken_down"] = ("撤下系统公告", "System notice removed"),
            ["contact_changed"] = ("更改联系方式", "Contact changed"),

            // Refused commands (拒绝)
            ["act_refused"] = ("操作被拒绝", "Command refused"),
            ["acts_refused"] = ("多次操作被拒绝", "Repeated refusals counted"),

            // Logins and access control
            ["logged_in"] = ("登录", "Logged in"),
            ["login_refused"] = ("登录被拒绝", "Login refused"),
            ["logged_out"] = ("退出登录", "Logged out"),
            ["session_ended"] = ("结束其他登录", "Another session ended"),
            ["second_factor_used"] = ("验证动态口令", "One-time code accepted"),
            ["access_denied"] = ("访问被拒绝", "Access denied"),
            ["content_viewed"] = ("查阅受限内容", "Restricted content viewed"),
            ["step_up_signed"] = ("签署办理确认书", "Irreversible command confirmed by signature"),
            ["journal_checked"] = ("核验日志链", "Journal checked"),
            ["access_counted"] = ("频繁访问计数", "Frequent accesses counted"),
        }.Concat(Declared.Select(one => KeyValuePair.Create(one.Key, (one.Value.Chinese, one.Value.English)))).ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>All types that have a title, in ordinal order.</summary>
    public static IEnumerable<string> Types => Titles.Keys.Order(StringComparer.Ordinal);

    /// <summary>Returns a type's titles, or the type name itself if it is unknown.</summary>
    public static (string Chinese, string English) Of(string type) => Titles.GetValueOrDefault(type, (type, type));

    /// <summary>Returns a type's Chinese title in dossiers, which stays as first released.</summary>
    public static string InDossier(string type) => Declared.GetValueOrDefault(type)?.InDossier ?? Of(type).Chinese;
}
