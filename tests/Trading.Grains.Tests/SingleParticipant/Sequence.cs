using System.Collections.Immutable;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>
/// Everything that one participant does out of turn, such as
/// <c>works chair; review_bids#5 decide_correction price=7000000; close_review#1 silence</c>.
/// </summary>
internal sealed record Sequence(string Scenario, string Deviant, ImmutableList<Move> Moves)
{
    public static Sequence Parse(string text)
    {
        var parts = text.Split("; ");
        var head = parts[0].Split(' ');
        return new(head[0], head[1], [.. parts.Skip(1).Select(Move.Parse)]);
    }

    /// <summary>The sequences with one move, or one chosen value, less.</summary>
    public IEnumerable<Sequence> Simpler() =>
    [
        .. Moves.Select((_, n) => this with { Moves = Moves.RemoveAt(n) }),
        .. from one in Moves.Index()
           from path in one.Item.Values.Keys
           where path != Move.Changed
           let simpler = one.Item with { Values = one.Item.Values.Remove(path) }
           select this with { Moves = Moves.SetItem(one.Index, simpler) },
    ];

    public override string ToString() => string.Join("; ", [$"{Scenario} {Deviant}", .. Moves]);
}

/// <summary>A command that the deviant sends, or the beginning of its silence.</summary>
/// <param name="After">The honest step that the move follows. <c>sign_report#2</c> is the second signature.</param>
/// <param name="Values">The labels of the chosen values, by member. Other members have their default.</param>
internal sealed record Move(string After, string Command, ImmutableSortedDictionary<string, string> Values)
{
    public const string Start = "start";

    /// <summary>The deviant ignores its tasks for a number of days or, by default, for good.</summary>
    public const string Silence = "silence";

    /// <summary>The deviant leaves its tasks until <see cref="Night"/> or the <see cref="LastSecond"/>.</summary>
    public const string Delay = "delay";

    public const string Night = "night", LastSecond = "last-second";

    /// <summary>The value that names the one member in which the command differs from the deviant's duty.</summary>
    public const string Changed = "changed";

    public bool IsCommand => Command is not (Silence or Delay);

    public static Move Parse(string text)
    {
        var words = text.Split(' ');
        var values = words.Skip(2).Select(word => word.Split('=', 2));
        return new(words[0], words[1],
            Choices.None.AddRange(values.Select(one => KeyValuePair.Create(one[0], one[1]))));
    }

    public override string ToString() =>
        string.Join(' ', [After, Command, .. Values.Select(one => $"{one.Key}={one.Value}")]);
}
