using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>What can be asked of a framework agreement. Each command stands in a file of its own, with what it is called, who may send it, its rule and its events.</summary>
public abstract record FrameworkCommand
{
    private protected FrameworkCommand()
    {
    }

    /// <summary>Whether it is the 征集人's; else its rule says whose.</summary>
    internal virtual bool IsOfOrganiser => false;

    /// <summary>Whether a stop holds it.</summary>
    internal virtual bool IsHeld => true;

    /// <summary>What the rules say of it once role, stop and stage are right, refusals in the order of <see cref="FrameworkRefusal"/>.</summary>
    internal abstract Decision<FrameworkEvent> Decide(Framework framework, Act<FrameworkCommand> act);
}

/// <summary>At which stages a command is possible.</summary>
public sealed class DuringAttribute(params FrameworkStage[] stages) : StagesAttribute<FrameworkStage>(stages);
