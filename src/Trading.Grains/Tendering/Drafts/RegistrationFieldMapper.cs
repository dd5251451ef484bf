using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Drafts;

/// <summary>
/// Converts a tender's registration data, such as its name and lot estimates, to draft fields, and reads the
/// corrections that an amendment makes to that data.
/// </summary>
internal static class RegistrationFieldMapper
{
    public static Dictionary<string, string> Write(RegisterTender registered)
    {
        var fields = new Dictionary<string, string>
        {
            ["name"] = registered.Name, ["approval"] = registered.Approval, ["state_controlled"] = registered.StateControlled ? "yes" : "no",
        };
        foreach (var plan in registered.Lots)
        {
            fields[DraftFields.Of(plan.Id.Value, "name")] = plan.Name;
            fields[DraftFields.Of(plan.Id.Value, "estimate")] = plan.Estimate.ToString();
            fields[DraftFields.Of(plan.Id.Value, "large")] = plan switch
            {
                { IsComplex: true } => "complex",
                { IsOfGreatEffect: true } => "effect",
                { ReachesThreshold: true } => "threshold",
                _ => "no",
            };
        }

        return fields;
    }

    /// <summary>
    /// Returns the tender's registration with an amendment's edits applied. Drafts from earlier releases were started
    /// without some fields. If such a field is still empty, it keeps its registered value.
    /// </summary>
    public static RegisterTender ReadCorrected(DraftFieldReader reader, RegisterTender registered)
    {
        var written = Write(registered);
        bool IsEdited(string field) => reader.Raw(field) != written[field].Trim() && (reader.Raw(field).Length > 0 || reader.HadInitialValue(field));
        string Text(string field) => IsEdited(field) ? reader.Text(field, RecordLimits.NameBytes) : written[field];

        return registered with
        {
            Name = Text("name"),
            Approval = Text("approval"),
            StateControlled = IsEdited("state_controlled") ? reader.Choice("state_controlled", ("yes", true), ("no", false)) : registered.StateControlled,
            Lots =
            [
                .. from plan in registered.Lots
                   let estimate = DraftFields.Of(plan.Id.Value, "estimate")
                   select (IsEdited(DraftFields.Of(plan.Id.Value, "large")) ? WithCommitteeGround(reader, plan) : plan) with
                   {
                       Name = Text(DraftFields.Of(plan.Id.Value, "name")), Estimate = IsEdited(estimate) ? reader.Amount(estimate) : plan.Estimate,
                   },
            ],
        };
    }

    /// <summary>
    /// Reads why the lot needs a larger evaluation committee, if it does: it is complex, has a major impact or reaches
    /// the value threshold.
    /// </summary>
    public static LotPlan WithCommitteeGround(DraftFieldReader reader, LotPlan plan)
    {
        var none = plan with { IsComplex = null, IsOfGreatEffect = null, ReachesThreshold = null };
        return reader.Choice(
            DraftFields.Of(plan.Id.Value, "large"), ("", none), ("no", none), ("complex", none with { IsComplex = true }),
            ("effect", none with { IsOfGreatEffect = true }), ("threshold", none with { ReachesThreshold = true }));
    }
}
