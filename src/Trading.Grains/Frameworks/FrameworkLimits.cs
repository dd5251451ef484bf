using Trading.Evaluation;

namespace Trading.Grains.Frameworks;

/// <summary>How large an agreement may be. None of it is law.</summary>
public static class FrameworkLimits
{
    /// <summary>Characters of a name, a need or a reason.</summary>
    public const int Line = 300;

    /// <summary>Characters of a unit.</summary>
    public const int Unit = 20;

    /// <summary>Years of a term, whatever its reason.</summary>
    public const int Years = 5;

    public const int Items = 50;

    /// <summary>Purchasers that are named one by one.</summary>
    public const int Purchasers = 1_000;

    /// <summary>Suppliers that ever applied or were shortlisted.</summary>
    public const int Suppliers = 1_000;

    /// <summary>Applications of one supplier.</summary>
    public const int Applications = 20;

    /// <summary>代理商 of one supplier.</summary>
    public const int Agents = 50;

    /// <summary>Units of one call-off.</summary>
    public const int Quantity = 1_000_000;

    /// <summary>Offers of one supplier in one second round.</summary>
    public const int Offers = 50;

    /// <summary>Days that a second round is asked for.</summary>
    public const int RoundDays = 30;

    public const int Stops = 20;

    /// <summary>Events from which on no call-off begins, so that the record can be read whole. One that is chosen directly takes four.</summary>
    public const int Events = 32_000;

    /// <summary>A unit price, and what one call-off comes to.</summary>
    public static readonly Money Price = Money.FromYuan(100_000_000);
}
