using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Drafts;

/// <summary>The published tender that a draft is copied from.</summary>
/// <param name="IsWhole">
/// True to copy all lots, amounts, notice details and custodians, which is allowed only for the tenderee's own tenders.
/// False to copy only the first lot's terms, which is allowed for any tender.
/// </param>
public sealed record CopiedTender(TenderId Tender, bool IsWhole);

/// <summary>
/// Starts a draft as a copy (复制) of a published tender. The approval, times and files are not copied.
/// </summary>
internal static class CopiedDraftBuilder
{
    /// <summary>
    /// The lot fields that are specific to one project, and so are left out when only a tender's terms are copied.
    /// </summary>
    private static readonly string[] ProjectSpecificFields = ["ceiling", "bond", "method_approval", "price_base", ItemListFieldMapper.Field];

    public static Refusal? CheckSource(DraftCommand.StartDraft command, DraftTemplate template, CopiedTender copied)
    {
        if (command.Follows is not null)
        {
            return DraftRefusal.FieldMalformed.With("field", "copies");
        }

        if (command.Former is not { } former)
        {
            return TenderRefusal.NotPublished.With("tender", copied.Tender);
        }

        if (copied.IsWhole && former.Registered.Tenderee != command.Tenderee)
        {
            return DraftRefusal.NotThisActor.With("tender", copied.Tender);
        }

        if (KindAndMethodOf(template.RulePack) != KindAndMethodOf(former.Registered.RulePack))
        {
            return DraftRefusal.TemplateUnknown.With("template", template.Id);
        }

        return null;
    }

    public static ImmutableSortedDictionary<string, string> InitialFields(DraftTemplate template, DraftBasis former, CopiedTender copied) =>
        copied.IsWhole ? CopyWholeTender(template, former) : CopyLotTerms(template, former.Documents.Lots[0]);

    /// <summary>Copies the earlier tender's opening policy into the fields.</summary>
    public static ImmutableSortedDictionary<string, string> WithPolicy(ImmutableSortedDictionary<string, string> fields, string? policy) =>
        policy is null ? fields : fields.SetItems(DraftContentMapper.Write(PolicyRecord.Parse(policy)));

    private static ImmutableSortedDictionary<string, string> CopyWholeTender(DraftTemplate template, DraftBasis former)
    {
        ImmutableArray<LotId> lots = [.. former.Documents.Lots.Select(terms => terms.Lot)];
        return RetenderDraftBuilder.InitialFields(template, former, lots)
            .RemoveRange(OptionalTermsFieldMapper.PlanFields)
            .Remove("approval")
            .Remove(NoticeFieldMapper.CodeField)
            .RemoveRange(lots.Select(lot => DraftFields.Of(lot.Value, "method_approval")));
    }

    private static ImmutableSortedDictionary<string, string> CopyLotTerms(DraftTemplate template, LotTerms terms)
    {
        var (fields, lot) = (template.InitialFields().ToBuilder(), template.Fields[DraftFields.Lots].Split(' ')[0]);
        foreach (var (field, value) in LotTermsFieldMapper.Write(terms).Where(one => !ProjectSpecificFields.Contains(one.Field)))
        {
            RetenderDraftBuilder.CopyField(fields, DraftFields.Of(lot, field), value);
        }

        return fields.ToImmutable();
    }

    private static (TransactionKind?, ProcurementMethod?) KindAndMethodOf(string rulePack) =>
        (RulePacks.Find(rulePack)?.Kind, RulePacks.Find(rulePack)?.Method);
}
