using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Tests.Platform.Api;

/// <summary>The refusal of an invalid body gives the error location, the missing members and the expected value.</summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class InvalidBodyErrorTests
{
    private const string ValidBody = """{"lot":"1","price":5,"role":"bidder","parts":[{"type":"paper","name":"a","day":"2026-11-20"}],"marks":{"a b":1}}""";

    [Theory]
    [InlineData("\"price\":5,", "", "$", "price", "price: an amount in fen, as a whole number")]
    [InlineData("\"lot\":\"1\",\"price\":5,", "", "$", "lot, price", "lot: a string; price: an amount in fen, as a whole number")]
    [InlineData(",\"day\":\"2026-11-20\"", "", "$.parts[0]", "day", "day: a day such as 2026-11-20")]
    [InlineData("\"type\":\"paper\",", "", "$.parts[0]", "type", "type: one of paper, sample")]
    [InlineData("\"paper\"", "\"secret\"", "$.parts[0]", null, "type: one of paper, sample")]
    [InlineData(":5", ":\"5.00\"", "$.price", null, "an amount in fen, as a whole number")]
    [InlineData("2026-11-20", "secret", "$.parts[0].day", null, "a day such as 2026-11-20")]
    [InlineData("\"name\":\"a\"", "\"name\":null", "$.parts[0].name", null, "a string")]
    [InlineData("\"name\"", "\"nmae\"", "$.parts[0].nmae", null, "one of the members name, day")]
    [InlineData("\"bidder\"", "\"secret\"", "$.role", null, "one of public, ")]
    [InlineData("\"a b\":1", "\"a b\":\"secret\"", "$.marks['a b']", null, "a whole number of 32 bits")]
    [InlineData("{\"a b\":1}", "[]", "$.marks", null, "an object, each value a whole number")]
    [InlineData("}],", "},null],", "$.parts[1]", null, "an object that says its type")]
    [InlineData(ValidBody, "[]", "$", null, "an object with lot, price, role, parts, marks, note")]
    public void An_invalid_JSON_body_is_refused_with_the_path_of_the_error_any_missing_properties_and_the_expected_value(string good, string bad, string location, string? missing, string expected)
    {
        var facts = FactsOf(ValidBody.Replace(good, bad, StringComparison.Ordinal));
        Assert.Equal((location, missing), (facts["place"], facts.GetValueOrDefault("missing")));
        Assert.StartsWith(expected, facts["expected"], StringComparison.Ordinal);
        Assert.DoesNotContain(facts.Values, fact => fact.Contains("secret", StringComparison.Ordinal));
    }

    [Fact]
    public void The_refusal_of_malformed_JSON_contains_only_the_cause_and_location_of_the_error()
    {
        Assert.Equal(new Money(5), JsonBodyReader.Parse<Body>(Encoding.UTF8.GetBytes(ValidBody)).Price);
        Assert.Equal(["cause", "place"], FactsOf(ValidBody[..^1]).Keys);
    }

    private static ImmutableSortedDictionary<string, string> FactsOf(string body) =>
        Assert.Throws<RefusedException>(() => JsonBodyReader.Parse<Body>(Encoding.UTF8.GetBytes(body))).Refusal.Facts;

    private sealed record Body(LotId Lot, Money Price, Role Role, ImmutableArray<Part> Parts, ImmutableSortedDictionary<string, int> Marks, string? Note);

    [JsonPolymorphic(TypeDiscriminatorPropertyName = GrainJson.Discriminator)]
    [JsonDerivedType(typeof(Paper), "paper")]
    [JsonDerivedType(typeof(Sample), "sample")]
    private abstract record Part;

    private sealed record Paper(string Name, DateOnly Day) : Part;

    private sealed record Sample : Part;
}
