using System.Text.RegularExpressions;
using Trading.Client.Messages;
using Trading.Grains.Shell;

namespace Trading.Web.Platform.Api;

/// <summary>
/// Suggests the next action after a refusal, and who can take it. The advice depends only on the refusal, so it reveals
/// nothing further.
/// </summary>
internal static partial class RefusalAdvice
{
    /// <summary>
    /// Returns the advice specific to the refusal's code, if there is any. Otherwise returns general advice for its
    /// HTTP status, or null if the refusal's message already tells the user what to do.
    /// </summary>
    public static NextAction? Of(Refusal refusal)
    {
        if (DeclaredRefusals.Catalog.Find(refusal.Code)?.Advice is { } advice)
        {
            return new(advice.Chinese, advice.English);
        }

        return Instruction().IsMatch(refusal.Chinese) ? null : OfStatus(RefusalStatusCodes.Of(refusal.Code));
    }

    private static NextAction OfStatus(int status) => status switch
    {
        StatusCodes.Status401Unauthorized => new(
            "请用已登记的有效证书重新登录；证书有问题的，请联系交易中心。", "Log in with a valid registered certificate, or ask the centre about yours."),
        StatusCodes.Status403Forbidden => new(
            "请交给有权办理的人员；应当由您办理的，请交易中心的安全管理员核对您的角色。",
            "Ask an authorised person. If it should be you, ask the centre's security administrator to check your roles."),
        StatusCodes.Status404NotFound or StatusCodes.Status410Gone => new(
            "请核对编号，或者从待办重新进入。", "Check the number, or start again from your inbox."),
        StatusCodes.Status409Conflict => new(
            "请核对所填内容和页面上的最新进度；仍不能办理的，请联系交易中心。",
            "Check your entries and the current status on the page. If you still cannot proceed, contact the centre."),
        StatusCodes.Status429TooManyRequests or >= StatusCodes.Status500InternalServerError => new(
            "请稍后再试；仍不能办理的，请联系交易中心。", "Try again shortly. If it still fails, contact the centre."),
        _ => new("请改正后重新提交。", "Correct it and submit again."),
    };

    /// <summary>
    /// Matches "please" (请), but not the same character within words such as "apply" (申请) or "request" (请求).
    /// </summary>
    [GeneratedRegex("(?<![申邀提])请(?!求)")]
    private static partial Regex Instruction();
}
