using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Drafts;

/// <summary>Converts the negotiation terms to and from draft fields.</summary>
internal static class NegotiationFieldMapper
{
    /// <summary>
    /// The name of the field that lists the requirements that may change during negotiation, one per line.
    /// </summary>
    public const string ChangeableField = "changeable";

    public const string TwoSufficeField = "two_suffice";

    private static readonly (string Word, TwoSuffice? Value)[] Grounds =
        [("no", null), ("after_tender", TwoSuffice.AfterTender), ("research", TwoSuffice.Research), ("public_services", TwoSuffice.PublicServices)];

    /// <summary>Reads a lot's negotiation terms; null if the fields set none.</summary>
    public static TalkTerms? Read(DraftFieldReader reader, LotId lot)
    {
        var (changeable, two) = (DraftFields.Of(lot.Value, ChangeableField), DraftFields.Of(lot.Value, TwoSufficeField));
        ImmutableArray<string> names =
        [
            .. reader.Raw(changeable)
                .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Distinct()
        ];
        var terms = new TalkTerms(names, reader.Raw(two).Length == 0 ? null : reader.Choice(two, Grounds));
        return terms is { Changeable.IsEmpty: true, TwoSuffice: null } ? null : terms.IsValid() ? terms : reader.AddError(
            changeable,
            $"每行一项，最多 {TalkTerms.MaximumChangeable} 项，每项不超过 {TalkTerms.MaximumName} 字；资格条件、评审标准、权重和预算不得变动。",
            $"Enter one item per line, up to {TalkTerms.MaximumChangeable} items of {TalkTerms.MaximumName} characters each. Qualifications, criteria, weights and the budget cannot change.",
            terms with { Changeable = [] });
    }

    public static IEnumerable<(string Field, string Value)> Write(TalkTerms? terms) => terms is null ? []
        : [(ChangeableField, string.Join('\n', terms.Changeable)), (TwoSufficeField, Grounds.First(one => one.Value == terms.TwoSuffice).Word)];
}
