using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Drafts;

/// <summary>
/// Builds the statements that the tenderee signs, from the draft alone: the schedule (schedule/1), and for a notice the
/// opening policy (policy/1).
/// </summary>
public static class DraftStatementBuilder
{
    /// <summary>Builds a notice's opening policy statement (policy/1); null if a required value is missing.</summary>
    public static PolicyRecord? Policy(Draft draft, DraftContent content, TenderId tender)
    {
        if (draft.Custodians.Length is < 2 or > RecordLimits.Custodians || content.Needed < 2 || content.Needed > draft.Custodians.Length)
        {
            return null;
        }

        var custodians = draft.Custodians.Select((one, index) =>
            (Number: index + 1, One: one, Sign: ReadCertificate(one.Sign), Encrypt: ReadCertificate(one.Encrypt)));
        return custodians.Any(one => one.Sign is null || one.Encrypt is null) ? null : ValidOrNull(new PolicyRecord(
            tender.Value,
            [.. content.Registration.Lots.Select(plan => plan.Id.Value)],
            NoticeTermsValidator.PartsOf(content.Documents),
            new Threshold(content.Needed, draft.Custodians.Length),
            [
                .. custodians.Select(one => new Custodian(
                    one.Number, one.One.Role, one.One.Party.Value, one.One.Name, [.. one.Encrypt!.Der], [.. one.Sign!.Der])),
            ],
            Escrow: false,
            content.Remedies,
            content.Attend));
    }

    /// <summary>
    /// Builds the first schedule statement (schedule/1), or one that supersedes the current one; null if a time is
    /// missing.
    /// </summary>
    public static ScheduleRecord? Schedule(Draft draft, DraftContent content, TenderId tender, DateTimeOffset issued)
    {
        if (content.Times is not { SaleFrom: { } from, SaleTo: { } to, Deadline: { } deadline } times)
        {
            return null;
        }

        var before = draft.Started?.Basis?.Schedule;
        var number = before is null ? 1 : ScheduleRecord.Parse(before.Text).Number + 1;
        return ValidOrNull(new ScheduleRecord(
            tender.Value, number, before?.Sm3(), Notice.DigestOf(content.Documents), issued, from, to, deadline, deadline,
            times.ReleaseWindowMinutes, times.Place));
    }

    /// <summary>Parses a PEM certificate; null if it is invalid.</summary>
    internal static Certificate? ReadCertificate(string pem) => SignedStatementVerifier.ReadCertificate(pem);

    /// <summary>
    /// Returns the statement if it can be serialized, otherwise null. The error is discarded because the draft's checks
    /// report the invalid field separately.
    /// </summary>
    private static T? ValidOrNull<T>(T record) where T : LineRecord
    {
        try
        {
            record.ToText();
            return record;
        }
        catch (RecordException)
        {
            return null;
        }
    }
}
