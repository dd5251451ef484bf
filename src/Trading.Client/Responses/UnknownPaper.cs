using System.Collections.Immutable;
using System.Text.Json;
using Trading.Grains.Contracts;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Client;

/// <summary>A contract document of a kind from a later release. It cannot be signed or sent back.</summary>
public sealed record UnknownPaper(string Text, ImmutableArray<ContractFile> Files) : ContractPaper(Text, Files)
{
    internal override ContractPaperKind Kind => throw new NotSupportedException();

    internal static UnknownPaper Of(JsonElement json) => json.Deserialize<UnknownPaper>(ResponseJson.Options)!;

    internal override Refusal? Check(Contract contract, CommandEnvelope<ContractCommand> act) =>
        throw new NotSupportedException();
}
