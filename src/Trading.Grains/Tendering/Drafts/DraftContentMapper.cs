using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Typing;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Drafts;

/// <summary>A draft's schedule, in UTC. A time that has not been entered yet is null.</summary>
public sealed record DraftTimes(
    DateTimeOffset? SaleFrom, DateTimeOffset? SaleTo, DateTimeOffset? Deadline, int ReleaseWindowMinutes, string Place);

/// <summary>
/// A draft's fields, parsed into typed values. An invalid field is listed in <c>Faults</c> and gets a placeholder
/// value, so that the other fields can still be checked.
/// </summary>
public sealed record DraftContent(
    RegisterTender Registration,
    TenderDocuments Documents,
    DraftTimes Times,
    int Needed,
    ImmutableArray<Remedy> Remedies,
    string Attend,
    string Explanation,
    ImmutableArray<DraftFieldError> Faults);

/// <summary>Parses a draft's fields into typed content, and converts a published notice back to fields.</summary>
public static class DraftContentMapper
{
    private static readonly (string Word, Remedy Value)[] RemedyWords =
    [
        ("second-key", Remedy.SecondKey), ("seal-record", Remedy.SealRecord), ("plaintext-copy", Remedy.PlaintextCopy),
        ("extend-once", Remedy.ExtendOnce),
    ];

    /// <summary>Parses the saved fields of a draft. Throws if the draft was not started.</summary>
    public static DraftContent Read(Draft draft) => Read(draft, draft.Fields);

    /// <summary>Parses a draft with the field values in the editor, saved or not.</summary>
    public static DraftContent Read(Draft draft, IReadOnlyDictionary<string, string> fields)
    {
        var started = draft.Started ?? throw new InvalidOperationException("The draft was not started.");
        var reader = new DraftFieldReader(fields, started.Fields);
        var basis = started.Basis;
        var lots = LotsOf(reader);
        var registration = basis is not null ? RegistrationFieldMapper.ReadCorrected(reader, basis.Registered) : new RegisterTender(
            reader.Text("name", RecordLimits.NameBytes),
            started.Tenderee,
            started.Agency,
            started.RulePack,
            reader.Choice("state_controlled", ("yes", true), ("no", false)),
            reader.Text("approval", RecordLimits.NameBytes),
            [
                .. lots.Select(lot => new LotPlan(
                    lot, reader.Text(DraftFields.Of(lot.Value, "name"), RecordLimits.NameBytes),
                    reader.Amount(DraftFields.Of(lot.Value, "estimate")))
                {
                    Category = ChoiceOf<LotCategory?>(reader, lot, "category", ("construction", LotCategory.Construction), ("buildings", LotCategory.Buildings),
                        ("goods", LotCategory.Goods), ("survey_design", LotCategory.SurveyDesign), ("services", LotCategory.Services)),
                    Class = ChoiceOf<string>(reader, lot, "class", [.. TransactionClass.OfWorks.Select(one => (one.Code, one.Code))]),
                    Follows = started.Follows?.Lot == lot ? started.Follows : null,
                }).Select(plan => RegistrationFieldMapper.WithCommitteeGround(reader, plan)),
            ],
            started.Centre);
        var documents = new TenderDocuments(
            [.. draft.Files.Select(file => new PublishedFile(file.Name, file.Digest, file.Size, file.MediaType))],
            [
                .. lots.Select(lot => LotTermsFieldMapper.Read(
                        reader, lot, basis?.Documents.Lots.FirstOrDefault(terms => terms.Lot == lot), started.RequiresReviewMatrix))
                    .Select(terms => BidCheckFieldMapper.WithColumns(terms, draft.ConfirmedColumns)),
            ])
            {
                Correction = basis is null ? null : ProjectCorrection.Between(basis.Registered, registration),
                Authority = AuthorityOf(reader),
                IsGenerated = reader.Raw("generated").Length > 0 && reader.Choice("generated", ("yes", true), ("no", false)) ? true : null,
                Particulars = NoticeFieldMapper.Read(reader),
            RequiresCompleteNotices = started.RequiresCompleteNotices ?? basis?.Documents.RequiresCompleteNotices,
                CustodyWaitMinutes = reader.Raw("custody_wait").Length == 0 ? null
                    : reader.Number("custody_wait", AbsentCustodianRules.MinimumMinutes, AbsentCustodianRules.MaximumMinutes),
                RequiresHearing = started.HasAwardSafeguards ?? basis?.Documents.RequiresHearing,
                RequiresWinnerConfirmation = started.HasAwardSafeguards ?? basis?.Documents.RequiresWinnerConfirmation,
            };
        documents = OptionalTermsFieldMapper.Read(reader, documents);
        var keepsTerms = basis is { Registered: var project } && MinorAmendments.KeepsTerms(
            new(project.Name, project.Approval, project.StateControlled, project.Lots), basis.Documents, documents);
        documents = documents with
        {
            FairReview = DraftFairCompetitionChecks.Read(reader, keepsTerms ? basis!.Documents.FairReview : null),
        };
        var times = new DraftTimes(
            reader.Time("sale_from"),
            reader.Time("sale_to"),
            reader.Time("deadline"),
            reader.Number("release_window_minutes", 1, RecordLimits.WindowMinutes),
            reader.Text("place", RecordLimits.TextBytes));
        var (needed, remedies, attend) = basis is null
            ? (reader.Number("threshold", 2, RecordLimits.Custodians), RemediesOf(reader), reader.Text("attend", RecordLimits.TextBytes))
            : (2, [], "");
        var explanation = basis is null ? "" : reader.Paragraph("explanation", DraftFields.MaximumLength);
        return new DraftContent(registration, documents, times, needed, remedies, attend, explanation, reader.Faults);
    }

    /// <summary>Returns an amendment's initial fields, taken from the current notice.</summary>
    public static ImmutableSortedDictionary<string, string> Write(TenderDocuments documents, ScheduleRecord schedule)
    {
        var fields = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        fields[DraftFields.Lots] = string.Join(' ', documents.Lots.Select(terms => terms.Lot.Value));
        fields["sale_from"] = Write(schedule.SaleFrom);
        fields["sale_to"] = Write(schedule.SaleTo);
        fields["deadline"] = Write(schedule.Deadline);
        fields["place"] = schedule.Place;
        fields["release_window_minutes"] = schedule.ReleaseWindowMinutes.ToString(System.Globalization.CultureInfo.InvariantCulture);
        if (documents.CustodyWaitMinutes is { } wait)
        {
            fields["custody_wait"] = wait.ToString(System.Globalization.CultureInfo.InvariantCulture);
        }

        if (documents.IsGenerated == true)
        {
            fields["generated"] = "yes";
        }

        if (documents.Authority is { } authority)
        {
            fields["authority"] = authority.Name;
            fields["authority_contact"] = authority.Contact ?? "";
            fields["authority_code"] = authority.Code?.Value ?? "";
        }

        foreach (var (field, value) in DraftFairCompetitionChecks.Write(documents.FairReview).Concat(NoticeFieldMapper.Write(documents.Particulars))
            .Concat(OptionalTermsFieldMapper.Write(documents)))
        {
            fields[field] = value;
        }

        foreach (var terms in documents.Lots)
        {
            foreach (var (field, value) in LotTermsFieldMapper.Write(terms))
            {
                fields[DraftFields.Of(terms.Lot.Value, field)] = value;
            }
        }

        return fields.ToImmutable();
    }

    /// <summary>Converts an opening policy to draft fields.</summary>
    internal static Dictionary<string, string> Write(PolicyRecord policy) => new(StringComparer.Ordinal)
    {
        ["threshold"] = policy.Threshold.Needed.ToString(System.Globalization.CultureInfo.InvariantCulture),
        ["remedies"] = string.Join(' ', RemedyWords.Where(known => policy.Remedies.Contains(known.Value)).Select(known => known.Word)),
        ["attend"] = policy.Attend,
    };

    /// <summary>Formats a time for a form field, in Beijing time.</summary>
    public static string Write(DateTimeOffset at)
    {
        var local = at.ToOffset(Law.BeijingDay.Offset);
        var form = local.Millisecond != 0 ? "yyyy-MM-dd'T'HH:mm:ss.fff" : local.Second != 0 ? "yyyy-MM-dd'T'HH:mm:ss" : "yyyy-MM-dd'T'HH:mm";
        return local.ToString(form, System.Globalization.CultureInfo.InvariantCulture);
    }

    /// <summary>Reads an optional choice, which is empty in drafts that predate the field.</summary>
    private static T? ChoiceOf<T>(DraftFieldReader reader, LotId lot, string name, params ReadOnlySpan<(string Word, T? Value)> choices) =>
        DraftFields.Of(lot.Value, name) is var field && reader.Raw(field).Length == 0 ? default : reader.Choice(field, choices);

    /// <summary>Reads the complaints authority. It is optional, and empty in drafts that predate the field.</summary>
    private static TenderAuthority? AuthorityOf(DraftFieldReader reader)
    {
        var (name, contact, code) = (
            reader.Raw("authority").Trim(),
            reader.Raw("authority_contact").Trim(),
            UserInputParser.NormalizeCreditCode(reader.Raw("authority_code")));
        if (name.Length == 0)
        {
            if (contact.Length + code.Length == 0)
            {
                return null;
            }

            return reader.AddMissingError<TenderAuthority?>("authority", null);
        }

        if (code.Length > 0 && !CreditCode.IsValid(code))
        {
            return reader.AddError<TenderAuthority?>(
                "authority_code", "统一社会信用代码不正确。", "This is not a valid credit code.", null);
        }

        return new TenderAuthority(
            name, contact.Length == 0 ? null : contact, code.Length == 0 ? null : new PartyId(code));
    }

    private static ImmutableArray<LotId> LotsOf(DraftFieldReader reader)
    {
        var codes = reader.Raw(DraftFields.Lots).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (codes.Length == 0)
        {
            return reader.AddMissingError<ImmutableArray<LotId>>(DraftFields.Lots, []);
        }

        return codes.Length > DraftFields.MaximumLots || !codes.All(DraftFields.IsLot)
                || codes.Distinct(StringComparer.Ordinal).Count() != codes.Length
            ? reader.AddError<ImmutableArray<LotId>>(
                DraftFields.Lots, $"标段编号由字母、数字组成，不得重复，最多 {DraftFields.MaximumLots} 个。",
                $"Enter at most {DraftFields.MaximumLots} unique lot codes, using letters and digits.", [])
            : [.. codes.Select(LotId.Create)];
    }

    private static ImmutableArray<Remedy> RemediesOf(DraftFieldReader reader)
    {
        var words = reader.Raw("remedies").Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var found = RemedyWords.Where(known => words.Contains(known.Word)).Select(known => known.Value).ToImmutableArray();
        return found.Length == words.Length
            ? found
            : reader.AddError("remedies", "补救措施只能从列出的各项中选择。", "Choose remedies from the list.", found);
    }
}
