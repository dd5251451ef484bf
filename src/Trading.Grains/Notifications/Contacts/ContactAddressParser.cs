using System.Text.RegularExpressions;

namespace Trading.Grains.Notifications;

/// <summary>
/// Normalises typed addresses and codes. An address must name one recipient: lists, display names and <c>@all</c> are
/// rejected.
/// </summary>
public static partial class ContactAddressParser
{
    /// <summary>
    /// Returns the normalised address, or null if invalid. Phone numbers must be mainland mobiles and get the prefix
    /// <c>+86</c>.
    /// </summary>
    public static string? Read(MessageChannel channel, string typed)
    {
        if (typed.Length > MessageLimits.AddressCharacters)
        {
            return null;
        }

        var text = ToHalfWidth(typed).Trim();
        return channel switch
        {
            MessageChannel.Email when EmailPattern().IsMatch(text) && text.Split('@') is [var localPart, var host] => $"{localPart}@{host.ToLowerInvariant()}",
            MessageChannel.Sms when MobilePattern().Match(Digits(text)) is { Success: true } number => $"+86{number.Groups[1].Value}",
            MessageChannel.WechatWork when WeComAccountPattern().IsMatch(text) => text,
            _ => null,
        };
    }

    /// <summary>Removes spaces, hyphens and parentheses.</summary>
    public static string Digits(string typed) =>
        string.Concat(ToHalfWidth(typed)
            .Where(character => !char.IsWhiteSpace(character) && character is not ('-' or '(' or ')')));

    private static string ToHalfWidth(string text) =>
        string.Concat(text.Select(character =>
            character is >= '！' and <= '～' ? (char)(character - '！' + '!') : character == '。' ? '.' : character));

    [GeneratedRegex(@"\A[A-Za-z0-9_+'-]+(\.[A-Za-z0-9_+'-]+)*@([A-Za-z0-9][A-Za-z0-9-]*\.)+[A-Za-z][A-Za-z0-9-]+\z", RegexOptions.NonBacktracking)]
    private static partial Regex EmailPattern();

    [GeneratedRegex(@"\A(?:\+86|0086|86)?(1[3-9][0-9]{9})\z")]
    private static partial Regex MobilePattern();

    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9_@.-]{0,63}\z")]
    private static partial Regex WeComAccountPattern();
}
