using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Client;
using Trading.Evaluation.Scoring;
using Trading.Grains.Contracts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Web.Tests.Released;

/// <summary>The client library reads values that a later server may add, and nothing else accepts them.</summary>
public sealed class LaterServerTests
{
    [Fact]
    public void An_unknown_enum_value_is_undefined_and_cannot_be_sent_back()
    {
        const string json = """["bidder","notary"]""";

        var roles = Read<ImmutableArray<Role>>(json);

        Assert.Equal((Role.Bidder, false), (roles[0], Enum.IsDefined(roles[1])));
        Assert.Throws<JsonException>(() => JsonSerializer.Serialize(roles, GrainJson.Options));
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<ImmutableArray<Role>>(json, GrainJson.Options));
    }

    [Fact]
    public void Unknown_keys_of_a_dictionary_stay_apart() =>
        Assert.Equal([1, 2, 3], Read<Dictionary<Role, int>>("""{"bidder":1,"notary":2,"bank":3}""").Values);

    [Fact]
    public void Numbers_and_unknown_flags_are_still_rejected()
    {
        Assert.Throws<JsonException>(() => Read<Role>("7"));
        Assert.Throws<JsonException>(() => Read<CertificateUsage>("\"later\""));
    }

    [Theory]
    [InlineData("""{"kind":"later","transaction":"works"}""")]
    [InlineData("""{"kind":"pass_or_fail","transaction":"works","later":1}""")]
    [InlineData("""{"kind":"pass_or_fail","transaction":"works","mismatch":"later"}""")]
    public void A_method_with_anything_unknown_cannot_be_run_or_sent_back(string method)
    {
        var json = JsonSerializer.SerializeToNode(Trading.Demo.Methods.DemoOptionalTerms.Plain, GrainJson.Options)!;
        Assert.IsType<LowestEvaluatedPrice>(Read<LotTerms>(json.ToJsonString()).Evaluation);
        json["other_method"] = JsonNode.Parse(method);

        var terms = Read<LotTerms>(json.ToJsonString());

        var unknown = Assert.IsType<UnknownMethod>(terms.Evaluation);
        Assert.Equal((method, TransactionKind.Works), (unknown.Json, unknown.Transaction));
        Assert.NotEmpty(unknown.Faults());
        Assert.Throws<NotSupportedException>(() => unknown.Score(null!));
        Assert.Throws<NotSupportedException>(() => CanonicalJson.DigestOf(terms));
        Assert.Throws<JsonException>(() => json.Deserialize<LotTerms>(GrainJson.Options));
    }

    [Fact]
    public void An_unknown_contract_document_can_be_read_but_has_no_digest_to_sign()
    {
        const string json = """{"paper":{"type":"later","text":"条款","files":[]}}""";

        var paper = Assert.IsType<UnknownPaper>(Read<PaperHolder>(json).Paper);

        Assert.Equal("条款", paper.Text);
        Assert.Throws<NotSupportedException>(() => paper.ToDigest());
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<PaperHolder>(json, GrainJson.Options));
    }

    /// <summary>A new polymorphic type in a response needs a fallback in <see cref="ResponseJson"/>.</summary>
    [Fact]
    public async Task Responses_have_no_other_polymorphic_type()
    {
        var kinds = (await AddedValueTests.ValuesReadBy(released: null)).Select(one => one.Value)
            .Where(value => value.Discriminator is not null).ToList();

        Assert.Equal(
            [nameof(ContractPaper), nameof(EvaluationMethod)],
            kinds.Select(kind => kind.Schema).Distinct().Order(StringComparer.Ordinal));
        Assert.All(kinds, kind => Assert.NotNull(kind.Path[^1].Name));
    }

    private static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, ResponseJson.Options)!;

    private sealed record PaperHolder(ContractPaper Paper);
}
