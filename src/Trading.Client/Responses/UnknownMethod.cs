using System.Collections.Immutable;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;

namespace Trading.Client;

/// <summary>
/// An evaluation method with a kind, setting or value from a later release. It cannot be run, signed or sent back.
/// </summary>
public sealed record UnknownMethod : EvaluationMethod
{
    private const string Reason = "is from a later release; upgrade this program";

    private UnknownMethod(string json) => Json = json;

    /// <summary>The method as the centre sent it.</summary>
    public string Json { get; }

    internal static UnknownMethod Of(JsonElement json) =>
        new(json.GetRawText()) { Transaction = json.Deserialize<Common>(ResponseJson.Options)!.Transaction };

    private protected override IEnumerable<MethodFault> OwnFaults() => [new("kind", Reason)];

    private protected override ImmutableArray<MethodStep> ToSteps() =>
        throw new NotSupportedException($"This evaluation method {Reason}.");

    private sealed record Common(TransactionKind Transaction);
}
