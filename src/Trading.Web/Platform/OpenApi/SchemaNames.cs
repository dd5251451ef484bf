namespace Trading.Web.OpenApi;

/// <summary>What types are called in the description, and so in generated programs: after their classes, and the same in every release.</summary>
internal static class SchemaNames
{
    /// <summary>Classes whose own name another has; by the end of their full name.</summary>
    private static readonly Dictionary<string, string> Renamed = new(StringComparer.Ordinal)
    {
        ["Scoring.TransactionKind"] = "ScoringKind",
        ["Outbox.Delivery"] = "MessageDelivery",
        ["Frameworks.Invitee"] = "FrameworkInvitee",
    };

    public static string Of(Type type) =>
        Renamed.GetValueOrDefault($"{type.Namespace?.Split('.')[^1]}.{type.Name}")
        ?? (type.IsGenericType ? string.Concat(type.GetGenericArguments().Select(Of)) + type.Name.Split('`')[0]
            : type.DeclaringType is { } outer && outer != type.BaseType ? Of(outer) + type.Name
            : type.Name);

    /// <summary><c>submit_bid</c> is <c>SubmitBid</c>.</summary>
    public static string Pascal(string name) =>
        string.Concat(name.Split(['_', '-'], StringSplitOptions.RemoveEmptyEntries).Select(word => char.ToUpperInvariant(word[0]) + word[1..]));
}
