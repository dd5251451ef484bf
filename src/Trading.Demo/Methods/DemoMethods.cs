using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Web.Demo;

/// <summary>One way of buying as the demo plays it.</summary>
/// <param name="Name">By which <c>--way</c> asks for it.</param>
/// <param name="Tender">The number of its tender; a way that has several adds a letter.</param>
internal sealed record DemoWay(string Name, string Tender, Func<DemoTender, Task> Play);

/// <summary>
/// 采购方式 other than open tenders, each played once by the same acts that people use, to records that anybody can check: <c>--demo=methods</c>.
/// </summary>
internal static class DemoMethods
{
    public static ImmutableArray<DemoWay> Ways { get; } =
    [
        new("quotation", "TEST-0001", tender => new DemoQuotation(tender).Play()),
        new("negotiation", "TEST-TALK-1", tender => new DemoNegotiation(tender).Play()),
        new("consultation", "TEST-TALK-2", tender => new DemoConsultation(tender).Play()),
        new("invited", "TEST-INVITED", tender => new DemoInvitations(tender).Invited()),
        new("prequalification", "TEST-QUALIFY", tender => new DemoInvitations(tender).Prequalified()),
        new("two-stage", "TEST-STAGES", tender => new DemoInvitations(tender).TwoStages()),
        new("consortia", "TEST-JOINT-1", tender => new DemoConsortia(tender).Play()),
        new("award-panel", "TEST-PANEL", tender => new DemoAwardPanel(tender).Play()),
        new("rate", "TEST-RATE", tender => new DemoTerms(tender).Rate()),
        new("lot-limit", "TEST-LOTS", tender => new DemoTerms(tender).LimitedLots()),
        new("screening", "TEST-SCREEN", tender => new DemoTerms(tender).Screening()),
        new("single-source", "TEST-SOLE-1", tender => new DemoSingleSource(tender).Play()),
        new("framework", "TEST-ENTRY", tender => new DemoClosedFramework(tender).Play()),
        new("open-framework", "TEST-FRAME-OPEN", stage => new DemoOpenFramework(stage).Play()),
    ];

    /// <summary>The ways of a list of names with commas between them; all where there is none.</summary>
    /// <exception cref="InvalidOperationException">A name is no way's.</exception>
    public static ImmutableArray<DemoWay> Named(string? names) => names is null ? Ways :
    [
        .. names.Split(',').Distinct().Select(name => Ways.FirstOrDefault(way => way.Name == name)
            ?? throw new InvalidOperationException($"--way accepts one or more of {string.Join(',', Ways.Select(way => way.Name))}, but got \"{name}\".")),
    ];

    public static async Task Play(DemoTender stage, ImmutableArray<DemoWay> ways)
    {
        foreach (var way in ways)
        {
            await way.Play(stage with { Id = TenderId.Create(way.Tender) });
        }
    }
}
