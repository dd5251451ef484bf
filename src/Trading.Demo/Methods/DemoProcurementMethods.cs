using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Demo.Methods;

/// <summary>The demo scenario of one procurement method.</summary>
/// <param name="Name">The value of <c>--way</c> that selects this scenario.</param>
/// <param name="Tender">The tender's id. A scenario with several tenders appends a letter.</param>
internal sealed record ProcurementMethodScenario(string Name, string Tender, Func<DemoTenderContext, Task> Play);

/// <summary>
/// <c>--demo=methods</c>: runs each procurement method (采购方式) other than open tendering through the ordinary commands, ending in verifiable archives.
/// </summary>
internal static class DemoProcurementMethods
{
    public static ImmutableArray<ProcurementMethodScenario> Scenarios { get; } =
    [
        new("quotation", "TEST-0001", tender => new DemoQuotation(tender).Run()),
        new("negotiation", "TEST-TALK-1", tender => new DemoNegotiation(tender).Run()),
        new("consultation", "TEST-TALK-2", tender => new DemoConsultation(tender).Run()),
        new("invited", "TEST-INVITED", tender => new DemoRestrictedTenders(tender).RunInvitedTender()),
        new("prequalification", "TEST-QUALIFY", tender => new DemoRestrictedTenders(tender).RunPrequalification()),
        new("two-stage", "TEST-STAGES", tender => new DemoRestrictedTenders(tender).RunTwoStageTender()),
        new("consortia", "TEST-JOINT-1", tender => new DemoConsortia(tender).Run()),
        new("award-panel", "TEST-PANEL", tender => new DemoAwardPanel(tender).Run()),
        new("rate", "TEST-RATE", tender => new DemoOptionalTerms(tender).RunDiscountRate()),
        new("lot-limit", "TEST-LOTS", tender => new DemoOptionalTerms(tender).RunLotLimit()),
        new("screening", "TEST-SCREEN", tender => new DemoOptionalTerms(tender).RunScreening()),
        new("single-source", "TEST-SOLE-1", tender => new DemoSingleSource(tender).Run()),
        new("framework", "TEST-ENTRY", tender => new DemoClosedFramework(tender).Run()),
        new("open-framework", "TEST-FRAME-OPEN", context => new DemoOpenFramework(context).Run()),
    ];

    /// <summary>Returns the scenarios in a comma-separated list of names, or all of them for null.</summary>
    /// <exception cref="InvalidOperationException">A name is unknown.</exception>
    public static ImmutableArray<ProcurementMethodScenario> SelectByName(string? names) => names is null ? Scenarios :
    [
        .. names.Split(',').Distinct().Select(name => Scenarios.FirstOrDefault(scenario => scenario.Name == name)
            ?? throw new InvalidOperationException(
                $"--way accepts one or more of {string.Join(',', Scenarios.Select(scenario => scenario.Name))}, but got \"{name}\".")),
    ];

    public static async Task Run(DemoTenderContext context, ImmutableArray<ProcurementMethodScenario> scenarios)
    {
        foreach (var scenario in scenarios)
        {
            await scenario.Play(context with { Id = TenderId.Create(scenario.Tender) });
        }
    }
}
