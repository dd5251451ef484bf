using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Trading.Web.Tests.Platform.OpenApi;
using Xunit.v3;

[assembly: AsDescribed]

namespace Trading.Web.Tests.Platform.OpenApi;

/// <summary>
/// Fails a test if its server returned a response or accepted a request that does not match the OpenAPI document. If
/// several tests share the server, the next test to finish fails. Violations are also appended to the file named by
/// <c>TRADING_API_VIOLATIONS</c>.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class AsDescribedAttribute : BeforeAfterTestAttribute
{
    private static readonly AsyncLocal<RunningTest?> Current = new();
    private static readonly ExchangeShapeDeduplicator Seen = new();
    private static readonly ConcurrentQueue<(CapturedHttpExchange Exchange, RunningTest? Test)> Waiting = new();
    private static readonly List<(string Text, RunningTest? Test)> Found = [];
    private static readonly Lock Gate = new();
    private static readonly Lazy<OpenApiValidator> Validator = new(() => new OpenApiValidator(JsonNode.Parse(ApiContract.Served.Description().GetAwaiter().GetResult().Json)!));

    /// <summary>
    /// Returns a callback that queues a web application's captured HTTP exchanges for validation, attributing them to
    /// the currently running test.
    /// </summary>
    public static Action<CapturedHttpExchange> CreateListener()
    {
        var test = Current.Value;
        return exchange =>
        {
            if (Seen.IsNew(exchange))
            {
                Waiting.Enqueue((exchange, test));
            }
        };
    }

    /// <summary>
    /// Marks the current test's OpenAPI violations as intentional, so that they fail no other test and are not written
    /// to the violations file.
    /// </summary>
    public static void ExpectViolations() => Current.Value!.ExpectsViolations = true;

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) =>
        Current.Value = new RunningTest($"{methodUnderTest.DeclaringType?.Name}.{methodUnderTest.Name}");

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (End(Current.Value!) is { Length: > 0 } violations)
        {
            Assert.Fail($"Not as {ApiSetup.DescriptionPath} says:\n{string.Join('\n', violations)}");
        }
    }

    private static string[] End(RunningTest test)
    {
        lock (Gate)
        {
            test.IsOver = true;
            while (Waiting.TryDequeue(out var one))
            {
                Found.AddRange(Violations(one.Exchange).Select(text => ($"{text} ({one.Test?.Name ?? "a centre that tests share"})", one.Test)));
            }

            var taken = Found.Where(one => test.ExpectsViolations ? one.Test == test : one.Test?.IsOver != false).ToArray();
            Found.RemoveAll(taken.Contains);
            string[] texts = [.. taken.Select(one => one.Text).Distinct()];
            if (texts.Length > 0 && !test.ExpectsViolations && Environment.GetEnvironmentVariable("TRADING_API_VIOLATIONS") is { Length: > 0 } file)
            {
                File.AppendAllLines(file, texts);
            }

            return texts;
        }
    }

    private static string[] Violations(CapturedHttpExchange exchange)
    {
        try
        {
            return [.. Validator.Value.Violations(exchange)];
        }
        catch (JsonException e)
        {
            return [$"{exchange.Method} {exchange.Path}, answer {exchange.Status}: not JSON: {e.Message}"];
        }
    }

    private sealed class RunningTest(string name)
    {
        public string Name => name;

        public bool IsOver { get; set; }

        public bool ExpectsViolations { get; set; }
    }
}
