using Trading.Grains.Law;

namespace Trading.Grains.Frameworks;

/// <summary>A command that the system sends to a framework agreement at a set time.</summary>
internal sealed record FrameworkStep(DateTimeOffset Due, string Id, FrameworkCommand Command)
{
    /// <summary>Returns the pending steps, earliest first.</summary>
    public static IEnumerable<FrameworkStep> Of(Framework framework) => framework.Stop is { } stop
        ? [new(BeijingDay.StartOf(stop.Until.AddDays(1)), $"resume-{framework.Stops.Length}", new ResumeFramework())]
        : from callOff in framework.Open.Values
          where callOff is { Award: null, Round: not null }
          orderby callOff.Round!.Until, callOff.Number
          select new FrameworkStep(
              callOff.Round!.Until, $"close-{callOff.Number}", new CloseSecondRound(callOff.Number));
}
