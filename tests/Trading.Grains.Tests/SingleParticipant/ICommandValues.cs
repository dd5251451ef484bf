namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>The values from which <see cref="CommandGenerator"/> builds a command in the current state.</summary>
internal interface ICommandValues
{
    DateTimeOffset Now { get; }

    /// <summary>The pool of amounts, in yuan.</summary>
    IReadOnlyList<long> Amounts { get; }

    /// <summary>Builds a command that needs a digest or a sealed file, or returns null for any other.</summary>
    object? BuildSpecial(Participant sender, Type command, Choices choices);

    /// <summary>The text that a participant could sign for a command now.</summary>
    string? StatementOf(Participant sender, string command, Choices choices);

    /// <summary>The values from the current state for a member, or null for the usual values of its type.</summary>
    object[]? PoolOf(Type type, string member);
}
