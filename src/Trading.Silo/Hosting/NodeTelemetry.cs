using System.Diagnostics;
using System.Diagnostics.Metrics;
using Trading.Grains.House;
using Trading.Grains.Supervision;
using Trading.Silo.Health;
using Trading.Silo.Log;

namespace Trading.Silo.Hosting;

/// <summary>
/// The node's metrics and traces. They omit everything that could reveal bid submissions: request counts, sizes, memory
/// use and public log progress. A tender's automatic steps are traced only from the bid opening on, when they are
/// public.
/// </summary>
public sealed class NodeTelemetry
{
    private static readonly ActivitySource Steps = new(SharedTelemetry.Name);

    internal NodeTelemetry(
        IMeterFactory meters, IHealthProvider health, INodeStatusProvider nodeStatus, IClockOffsetMonitor clock,
        LogPublisher publisher, ClusterHealth? cluster)
    {
        var meter = meters.Create(SharedTelemetry.Name);
        meter.CreateObservableGauge(
            "trading.health",
            () => health.GetHealth().Parts.Select(
                part => new Measurement<int>((int)part.State, new KeyValuePair<string, object?>("part", SharedTelemetry.NameOf(part.Part)))),
            description: "0 works, 1 works and should be looked at, 2 does not work.");
        meter.CreateObservableGauge(
            "trading.node.health",
            () =>
                from report in cluster?.Others ?? []
                where !report.IsLeader
                from part in report.Parts
                group part.State by (report.Node, part.Part) into states
                select new Measurement<int>(
                    (int)states.Max(),
                    new("node", states.Key.Node), new("part", SharedTelemetry.NameOf(states.Key.Part))),
            description: "The health that each joined node reports, with the values of trading.health.");
        meter.CreateObservableGauge(
            "trading.disk.room", () => (int)nodeStatus.GetStatus().Room, description: "0 below 20 GB, 1 below 100, 2 below 500, 3 more, 4 unknown.");
        meter.CreateObservableGauge(
            "trading.log.age", () => Math.Floor(publisher.SinceLast.TotalSeconds), "s", "Time since the last batch of the public log.");
        meter.CreateObservableGauge(
            "trading.clock.ahead", () => clock.Last is { } last ? [new Measurement<double>(last.Ahead.TotalSeconds)] : Enumerable.Empty<Measurement<double>>(),
            "s", "By how much the clock is ahead of the time servers.");
        meter.CreateObservableCounter(
            "trading.read_model.failures",
            () => PerReadModel(model => model.Failures),
            description: "How often a read model stopped since the start.");
        meter.CreateObservableGauge(
            "trading.read_model.lag", () => PerReadModel(model => model.LagSeconds), "s",
            "How long a read model has been behind the journal, in steps of 10 seconds.");
        meter.CreateObservableGauge(
            "trading.read_model.progress", () => PerReadModel(model => model.RebuildPercent ?? 100),
            description: "Progress of a rebuild in steps of 10 percent; 100 if none is running.");

        IEnumerable<Measurement<int>> PerReadModel(Func<ReadModelState, int> value) => nodeStatus.GetStatus().ReadModels.Select(
            model => new Measurement<int>(value(model), new KeyValuePair<string, object?>("read_model", model.Name)));
    }

    /// <summary>Starts a trace span for an automatic step. Returns null if there is no listener.</summary>
    /// <param name="name">The step, such as <c>open</c>.</param>
    /// <param name="subjectId">The id of the tender, lot or draw.</param>
    internal static Activity? StartSpan(string name, string subjectId) => Steps.StartActivity(name)?.SetTag("trading.of", subjectId);
}
