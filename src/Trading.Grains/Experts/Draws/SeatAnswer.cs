namespace Trading.Grains.Draws;

/// <summary>应答: the outcome of notifying a drawn expert.</summary>
public enum SeatAnswer
{
    /// <summary>The expert will attend (参加).</summary>
    Accepts,

    /// <summary>The expert cannot attend (不能参加); the next reserve is called.</summary>
    Declines,

    /// <summary>The expert missed two calls (两次无人应答) or did not reply in time; the next reserve is called.</summary>
    Silent,

    /// <summary>回避: the bids are open, and the expert works for one of the bidders.</summary>
    Recused,

    /// <summary>
    /// 已由先前的抽取抽中: an earlier draw for the same committee had already selected this expert or a colleague, or another
    /// committee expects the expert at the same time.
    /// </summary>
    DrawnBefore,
}
