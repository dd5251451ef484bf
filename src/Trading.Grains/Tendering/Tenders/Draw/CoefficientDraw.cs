namespace Trading.Grains.Tenders;

/// <summary>The public draw of the price coefficient (抽取系数), held in front of the bidders.</summary>
public sealed record CoefficientDraw : LotDraw
{
    /// <summary>The result that counts. If an earlier one was kept, its values replace those that were drawn.</summary>
    public CoefficientDrawn? Result { get; init; }

    /// <summary>The result of a lost opening, as the host or the tenderee stated it; null if there is none.</summary>
    public LostDrawNoted? Earlier { get; init; }

    /// <summary>The other party's statement, which may differ from <see cref="Earlier"/>; null if it made none.</summary>
    public LostDrawNoted? Disputed { get; init; }

    public LostDrawDecided? Decided { get; init; }

    /// <summary>The result of the repeated draw, if the earlier one was kept instead.</summary>
    public CoefficientDrawn? Replaced { get; init; }

    /// <summary>The result that follows from the recorded rounds.</summary>
    internal CoefficientDrawn? Drawn => Replaced ?? Result;

    private protected override char Letter => 'K';

    public static CoefficientDraw Evolve(CoefficientDraw draw, LotEvent step) =>
        Take(draw, step) with { Earlier = draw.Earlier, Disputed = draw.Disputed };
}
