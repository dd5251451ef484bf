using Trading.Application.Onsite.Assist;
using Trading.Application.Tendering.Evaluations;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Parsing;
using Trading.Web.Tendering.BidEvidence;
using Trading.Web.Tendering.Evaluations;
using Trading.Web.Tendering.Scans;

namespace Trading.Web.Onsite.Assist;

internal static class AssistSetup
{
    /// <summary>Registers bid search, automated assistance and the language model client. All of them run only on demand.</summary>
    public static IServiceCollection AddAssist(this IServiceCollection services) => services
        .AddSingleton(provider => AssistOptions.Of(provider.GetRequiredService<IConfiguration>()))
        .AddSingleton<BidTextExtractor>()
        .AddSingleton<OcrEngine>()
        .AddSingleton<IOcrEngine>(provider => provider.GetRequiredService<OcrEngine>())
        .AddSingleton(provider => TenderPageRecognizer.CreateParser(
            provider.GetRequiredService<ParserOptions>(), provider.GetRequiredService<IOcrEngine>(),
            provider.GetRequiredService<IBidCheckFileSource>().Spool))
        .AddSingleton<StoredScans>()
        .AddSingleton<IScanWorkers, ScanWorkers>()
        .AddSingleton<ScanQueue>()
        .AddSingleton<BlindBidAnonymityCheck>()
        .AddBidEvidence()
        .AddSingleton<ILanguageModel, LanguageModelHttpClient>()
        .AddSingleton<LanguageModelAssistant>()
        .AddSingleton<ILanguageModelUsageQuery>(provider => provider.GetRequiredService<LanguageModelAssistant>());
}
