using System.Globalization;
using System.Text;
using Trading.Grains.Shell;
using static Trading.Grains.Settings.SettingsCommand;
using static Trading.Grains.Settings.SettingsEvent;
using static Trading.Grains.Settings.SettingsRefusal;

namespace Trading.Grains.Settings;

/// <summary>
/// Rules for the notices and contact details on every page. A notice is only information and never affects a tender.
/// </summary>
public sealed class SettingsRules : IDecider<CentreSettings, SettingsCommand, SettingsEvent>
{
    public static CentreSettings Initial(string key) => new(key);

    public static CentreSettings Evolve(CentreSettings state, SettingsEvent @event) => CentreSettings.Evolve(state, @event);

    public static Decision<SettingsEvent> Decide(CentreSettings state, CommandEnvelope<SettingsCommand> act) => act.Command switch
    {
        _ when act.Actor.Role != Role.SystemAdministrator => NotThisActor.With("role", act.Actor.Role),
        PutUpNotice c => PublishNotice(state, act, c),
        TakeDownNotice c => WithdrawNotice(state, act, c),
        ChangeContact c => Change(state, act, c),
        _ => throw new ArgumentOutOfRangeException(nameof(act), act.Command, "An unknown command on the settings."),
    };

    private static Decision<SettingsEvent> PublishNotice(
        CentreSettings state, CommandEnvelope<SettingsCommand> envelope, PutUpNotice c)
    {
        if (!IsLine(c.Chinese, SystemNotice.TextLimit)
            || c.English is not null && !IsLine(c.English, SystemNotice.TextLimit))
        {
            return NoticeMalformed.With("limit", SystemNotice.TextLimit);
        }

        if (c.Until <= c.From || c.Until - c.From > SystemNotice.LongestStay)
        {
            return PeriodMalformed;
        }

        if (c.Until <= envelope.ReceivedAt)
        {
            return PeriodOver;
        }

        if (state.UnexpiredNotices(envelope.ReceivedAt).Count() >= CentreSettings.NoticeLimit)
        {
            return TooManyNotices.With("limit", CentreSettings.NoticeLimit);
        }

        return new NoticePutUp(
            state.LastNumber + 1, c.Chinese, c.English, c.From.ToUniversalTime(), c.Until.ToUniversalTime())
        {
            At = envelope.ReceivedAt, By = envelope.Actor,
        };
    }

    private static Decision<SettingsEvent> WithdrawNotice(CentreSettings state, CommandEnvelope<SettingsCommand> envelope, TakeDownNotice c) =>
        state.UnexpiredNotices(envelope.ReceivedAt).All(notice => notice.Number != c.Number)
            ? NoticeUnknown.With("number", c.Number)
            : new NoticeTakenDown(c.Number) { At = envelope.ReceivedAt, By = envelope.Actor };

    private static Decision<SettingsEvent> Change(
        CentreSettings state, CommandEnvelope<SettingsCommand> envelope, ChangeContact c)
    {
        if (c.Revision != state.ContactRevision)
        {
            return ContactMoved.With("revision", state.ContactRevision);
        }

        if (!IsField(c.Contact.Phone) || !IsField(c.Contact.Hours)
            || new[] { c.Contact.HoursEnglish, c.Contact.Mail, c.Contact.Address }
                .Any(field => field is not null && !IsField(field)))
        {
            return ContactMalformed.With("limit", CentreContact.FieldLimit);
        }

        if (c.Contact == state.Contact)
        {
            return ContactSame;
        }

        return new ContactChanged(c.Contact) { At = envelope.ReceivedAt, By = envelope.Actor };
    }

    private static bool IsField(string text) => IsLine(text, CentreContact.FieldLimit);

    /// <summary>
    /// Whether the text is one printable line, without line breaks or bidirectional control characters.
    /// </summary>
    private static bool IsLine(string text, int limit) =>
        text.Length <= limit && !string.IsNullOrWhiteSpace(text) && text.EnumerateRunes().All(IsPrintable);

    // Whether a character is printable. U+FFFD is rejected, because EnumerateRunes returns that character for an
    // unpaired surrogate.
    private static bool IsPrintable(Rune rune) => rune != Rune.ReplacementChar && Rune.GetUnicodeCategory(rune) is not (
        UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator
        or UnicodeCategory.PrivateUse or UnicodeCategory.OtherNotAssigned);
}
