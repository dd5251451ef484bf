using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Drafts;

/// <summary>
/// Starts a re-tender draft (重新招标) from the documents of a failed lot. The schedule and any terms without a form field
/// are not copied. If the procurement method changes, or the tender follows a shortlisting, the terms come from the
/// template instead.
/// </summary>
internal static class RetenderDraftBuilder
{
    public static Refusal? CheckSource(DraftCommand.StartDraft command, DraftTemplate template, FollowedLot lot) =>
        command.Former is not { } former
        || former.Registered.Tenderee != command.Tenderee
        || former.Documents.Lots.All(terms => terms.Lot != lot.Lot)
            ? TenderRefusal.FollowedNotFailed
        : RulePacks.Find(template.RulePack)?.Kind != RulePacks.Find(former.Registered.RulePack)?.Kind
            ? DraftRefusal.TemplateUnknown.With("template", template.Id)
        : null;

    public static ImmutableSortedDictionary<string, string> InitialFields(DraftTemplate template, DraftBasis former, ImmutableArray<LotId> lots)
    {
        var fields = template.Fields.ToBuilder();
        foreach (var lot in lots)
        {
            foreach (var (field, value) in template.Lot)
            {
                fields[DraftFields.Of(lot.Value, field)] = value;
            }

            Write(fields, former.Registered.Lots.First(one => one.Id == lot));
        }

        var documents = former.Documents with { Lots = [.. former.Documents.Lots.Where(terms => lots.Contains(terms.Lot))] };
        documents = documents with { LotLimit = documents.LotLimit?.Order.All(lots.Contains) == true ? documents.LotLimit : null };
        var isSameMethod = RulePacks.Find(template.RulePack)?.Method == RulePacks.Find(former.Registered.RulePack)?.Method;
        foreach (var (field, value) in DraftContentMapper.Write(documents, ScheduleRecord.Parse(former.Schedule.Text)))
        {
            if (field is not ("sale_from" or "sale_to" or "deadline") && (isSameMethod || IsMethodIndependent(field)))
            {
                CopyField(fields, field, value);
            }
        }

        return fields.ToImmutable().SetItems(RegistrationFieldMapper.Write(former.Registered with
        {
            Lots = former.Registered.Lots.RemoveAll(plan => !lots.Contains(plan.Id))
        }));
    }

    /// <summary>
    /// Returns up to two notes for the author of a re-tender draft. One says that the earlier tender's limit on the
    /// lots that one bidder may win was not copied. The other says that the copied files may need updating or removing.
    /// </summary>
    public static IEnumerable<DraftCheck> Check(Draft draft)
    {
        if (draft.Started is { DropsLotLimit: true })
        {
            yield return new DraftCheck(
                "again/lot_limit", ["qualifications"], CheckOutcome.Note,
                "原项目的兼投不兼中没有带入：它只在同一项目之内执行。仍要排除原项目中标人的，请在资格要求中写明。",
                "The earlier lot limit was not copied, because it works only within one tender. To exclude the earlier winners, say so in the qualifications.");
        }

        if (draft.Started is { Follows: not null } started
            && draft.Files.Where(file => started.Files.Any(old => old.Digest == file.Digest)).Select(file => file.Name).ToArray() is [_, ..] names)
        {
            yield return new DraftCheck(
                "again/files", ["files"], CheckOutcome.Note,
                $"《{string.Join("》《", names)}》取自原项目。请撤下属于其他标段的文件，并更新其中的编号和日期。",
                $"Copied from the earlier tender: {string.Join(", ", names)}. Remove the files of other lots, and update numbers and dates.");
        }
    }

    /// <summary>
    /// Copies a field value to the new draft. Skips the <c>AsPublished</c> placeholder, which stands for a setting that
    /// the form cannot express. If the skipped field is the evaluation method, it is cleared, so that the template's
    /// method is not silently used instead. A price limit is not copied, because the new tender has its own ceiling.
    /// </summary>
    public static void CopyField(ImmutableSortedDictionary<string, string>.Builder fields, string field, string value)
    {
        if (value != DraftFields.AsPublished)
        {
            fields[field] = OpeningListFieldMapper.WithoutPriceLimit(field, value);
        }
        else if (field.EndsWith("/ranking", StringComparison.Ordinal))
        {
            fields.Remove(field);
        }
    }

    /// <summary>
    /// Converts a registered lot back to its form in the draft. When a re-tendered lot is registered, the platform adds
    /// details of the earlier lot. This method removes those details and keeps only the reference.
    /// </summary>
    public static LotPlan AsDrafted(LotPlan plan) =>
        plan.Follows is not { } follows ? plan : plan with { Follows = new FollowedLot(follows.Tender, follows.Lot) };

    /// <summary>Whether a field is independent of the procurement method.</summary>
    private static bool IsMethodIndependent(string field) => field == DraftFields.Lots || NoticeFieldMapper.Fields.Contains(field)
        || field.Split('/') is [_, _, "ceiling" or ItemListFieldMapper.Field] || field.StartsWith("authority", StringComparison.Ordinal);

    private static void Write(ImmutableSortedDictionary<string, string>.Builder fields, LotPlan plan)
    {
        var lot = plan.Id;
        fields[DraftFields.Of(lot.Value, "class")] = plan.Class ?? "";
        fields[DraftFields.Of(lot.Value, "category")] = plan.Category switch
        {
            LotCategory.Construction => "construction",
            LotCategory.Buildings => "buildings",
            LotCategory.Goods => "goods",
            LotCategory.SurveyDesign => "survey_design",
            LotCategory.Services => "services",
            _ => "",
        };
    }
}
