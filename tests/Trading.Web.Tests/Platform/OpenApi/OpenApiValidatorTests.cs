using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using Trading.Web.Platform.OpenApi;

namespace Trading.Web.Tests.Platform.OpenApi;

/// <summary>
/// Tests that the OpenAPI validation, which runs on the HTTP traffic of all tests, detects violations.
/// </summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class OpenApiValidatorTests
{
    private const string Upload = "/api/uploads/{upload}/complete";
    private const string Sm3 = "66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0";

    private static readonly Lazy<Task<OpenApiValidator>> Validator = new(async () => new OpenApiValidator(JsonNode.Parse((await ApiContract.Served.Description()).Json)!));

    [Theory]
    [InlineData(200, "application/json", $$"""{"digest":"{{Sm3}}","size":3}""", null)]
    [InlineData(200, "application/json", $$"""{"digest":"{{Sm3}}","size":"3"}""", "at $.size")]
    [InlineData(200, "application/json", $$"""{"digest":"{{Sm3}}","size":null}""", "at $.size")]
    [InlineData(200, "application/json", $$"""{"digest":"{{Sm3}}"}""", "size")]
    [InlineData(200, "application/json", $$"""{"digest":"{{Sm3}}","size":3,"more":1}""", "at $.more")]
    [InlineData(200, "application/json", """{"digest":"ABC","size":3}""", "at $.digest")]
    [InlineData(200, "text/plain", null, "media type text/plain")]
    [InlineData(200, null, null, "no body")]
    [InlineData(201, "application/json", $$"""{"digest":"{{Sm3}}","size":3}""", "status")]
    [InlineData(409, "application/problem+json", """{"type":"t","title":"t","status":409,"code":"BytesMissing","english":"e","chinese":"c","facts":{}}""", null)]
    [InlineData(409, "application/problem+json", """{"type":"t","title":"t","status":409,"code":"Unheard","english":"e","chinese":"c","facts":{}}""", "at $.code")]
    public async Task A_response_is_checked_for_status_media_type_and_schema(int status, string? media, string? json, string? expectedError) => Expect(
        (await Validator.Value).Violations(new CapturedHttpExchange("POST", Upload, status, media) { Answer = json is null ? null : Encoding.UTF8.GetBytes(json) }),
        $"complete_upload, answer {status}", expectedError);

    [Theory]
    [InlineData("Upload-Offset", null)]
    [InlineData("", "Upload-Offset is missing")]
    [InlineData("Upload-Offset Retry-After", "Retry-After is not described")]
    public async Task Response_headers_are_checked_against_the_description(string headers, string? expectedError) => Expect(
        (await Validator.Value).Violations(new CapturedHttpExchange("HEAD", "/api/uploads/{upload}", 200, null) { Headers = headers.Split(' ', StringSplitOptions.RemoveEmptyEntries) }),
        "upload_offset, answer 200", expectedError);

    [Theory]
    [InlineData("sealed", null)]
    [InlineData("secret", "at $.class")]
    public async Task An_accepted_request_is_checked_against_its_schema(string kind, string? expectedError) => Expect(
        (await Validator.Value).Violations(new CapturedHttpExchange("POST", "/api/uploads", 200, "application/json")
        {
            Request = Encoding.UTF8.GetBytes($$"""{"digest":"{{Sm3}}","size":3,"class":"{{kind}}"}"""),
        }),
        "begin_upload, accepted request", expectedError);

    [Theory]
    [InlineData("""{"kind":"pass_or_fail"}""", true)]
    [InlineData("""{"kind":"by_mood"}""", false)]
    [InlineData("""{"kind":"pass_or_fail","mood":1}""", false)]
    public async Task A_polymorphic_value_is_checked_against_the_subtype_it_names(string change, bool isValid)
    {
        var method = JsonSerializer.SerializeToNode<EvaluationMethod>(new PassOrFail { Transaction = TransactionKind.Works }, GrainJson.Options)!;
        foreach (var (name, value) in JsonNode.Parse(change)!.AsObject())
        {
            method[name] = value!.DeepClone();
        }

        Assert.Equal(isValid, !(await Validator.Value).SchemaErrors(OpenApiSchemaBuilder.Reference(nameof(EvaluationMethod)), JsonSerializer.SerializeToElement(method), SchemaDirection.Answer).Any());
    }

    [Fact]
    public async Task A_response_that_violates_the_OpenAPI_description_fails_the_test_whichever_test_server_sent_it()
    {
        AsDescribedAttribute.ExpectViolations();
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        await using (var faultyApp = builder.Build())
        {
            faultyApp.MapPost(Upload, http => Results.Text($$"""{"digest":"{{Sm3}}","size":true}""", "application/json").ExecuteAsync(http))
                .WithMetadata(ApiEndpointCatalog.All.Single(endpoint => endpoint.Path == Upload));
            await faultyApp.StartAsync();
            using var client = new HttpClient { BaseAddress = new Uri(faultyApp.Urls.Single()) };
            using var answer = await client.PostAsync(new Uri("api/uploads/1/complete", UriKind.Relative), content: null);
            await faultyApp.StopAsync();
        }

        var failure = Record.Exception(() => new AsDescribedAttribute().After(null!, null!));

        Assert.Contains("complete_upload, answer 200: at $.size", failure?.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"stage":"open","lots":[{"id":"L2","price":8}]}""", false)]
    [InlineData("""{"stage":"open","lots":[{"id":"L2","price":8},{"id":"L3","price":9}]}""", false)]
    [InlineData("""{"stage":"shut","lots":[{"id":"L1","price":7}]}""", true)]
    [InlineData("""{"stage":"open","lots":[{"id":"L1","price":"7"}]}""", true)]
    [InlineData("""{"stage":"open","lots":[{"id":"L1","price":7.5}]}""", true)]
    [InlineData("""{"stage":"open","lots":[{"id":"L 1","price":7}]}""", true)]
    [InlineData("""{"stage":"open","lots":[{"id":"L1","price":7},{"id":"L1"}]}""", true)]
    public void Validation_is_skipped_only_for_a_response_whose_JSON_shape_was_already_seen(string next, bool isNew)
    {
        var (seen, exchange) = (new ExchangeShapeDeduplicator(), new CapturedHttpExchange("GET", "/", 200, "application/json"));
        Assert.True(seen.IsNew(exchange with { Answer = """{"stage":"open","lots":[{"id":"L1","price":7}]}"""u8.ToArray() }));

        Assert.Equal(isNew, seen.IsNew(exchange with { Answer = Encoding.UTF8.GetBytes(next) }));
    }

    private static void Expect(IEnumerable<string> violations, string operation, string? expectedError)
    {
        if (expectedError is null)
        {
            Assert.Empty(violations);
            return;
        }

        var violation = Assert.Single(violations);
        Assert.StartsWith(operation, violation, StringComparison.Ordinal);
        Assert.Contains(expectedError, violation, StringComparison.Ordinal);
    }
}
