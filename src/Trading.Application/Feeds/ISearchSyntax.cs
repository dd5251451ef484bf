namespace Trading.Application.Feeds;

/// <summary>The syntax of the portal's filters, in which searches are saved.</summary>
public interface ISearchSyntax
{
    /// <summary>Returns the canonical form of a search, or an empty string if it is invalid.</summary>
    string Normalize(string query);
}
