using Trading.Grains.Law;

namespace Trading.Web.Platform.Resources;

/// <summary>Formats a rule's legal citation for display on a page, as in official documents.</summary>
internal static class LegalCitationFormatter
{
    public static string Of(string? basis) => LegalBasisFormatter.Of(basis);
}
