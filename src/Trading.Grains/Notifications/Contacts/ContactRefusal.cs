using Trading.Grains.Shell;

namespace Trading.Grains.Notifications;

/// <summary>Refusals of contact commands, in order of precedence.</summary>
public static class ContactRefusal
{
    private static readonly RefusalList Declare = new() { IsOnlyForPages = true };

    public static Refusal ContactsOfOther { get; } = Declare.Forbidden(
        "You can manage only your own contact details.", "只能办理本人的联系方式。");

    public static Refusal MailAddressWrong { get; } = Declare.Invalid(
        "Enter one e-mail address, such as name@example.com.", "请填写一个电子邮箱，例如 name@example.com。");

    public static Refusal MobileNumberWrong { get; } = Declare.Invalid(
        "Enter an 11-digit mainland China mobile number.", "请填写 11 位的中国大陆手机号码。");

    public static Refusal WechatAccountWrong { get; } = Declare.Invalid(
        "Enter one WeChat Work account: at most 64 letters, digits and _ - @ . characters, beginning with a letter or "
        + "digit.",
        "请填写一个企业微信账号：字母或数字开头，可含 _ - @ .，最多 64 个字符。");

    public static Refusal TooManyAddresses { get; } = Declare.Throttled(
        "You can enter at most ten addresses a day. Try again tomorrow.", "每人一天最多填写十次，请明天再试。");

    public static Refusal TooManyCodes { get; } = Declare.Throttled(
        "An address can receive at most five verification codes a day. Try again tomorrow.", "同一地址一天最多接收五次验证码，请明天再试。");

    public static Refusal AddressCodeEnded { get; } = Declare.Conflict(
        "The verification code is more than 30 minutes old or was entered incorrectly five times. Request a new one.",
        "验证码已超过 30 分钟或已错五次，请重新获取。");

    public static Refusal AddressCodeWrong { get; } = Declare.Invalid(
        "The verification code is incorrect. Check it or request a new one.", "验证码不对，请核对或者重新获取。");

    public static Refusal MessageChoiceWrong { get; } = Declare.Invalid(
        "Enter the start and end of the quiet hours as whole numbers from 0 to 23.", "免打扰的起止应当是 0 至 23 的整点。");

    public static Refusal WrongFor(MessageChannel channel) =>
        channel == MessageChannel.Email ? MailAddressWrong : channel == MessageChannel.Sms ? MobileNumberWrong : WechatAccountWrong;
}
