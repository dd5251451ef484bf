using System.Globalization;
using System.Text;
using Trading.Evaluation;
using Trading.Grains.Auctions;

namespace Trading.Web.Auctions;

/// <summary>
/// Draws the offer history as a chart, one step per offer, with the listing period shaded. The SVG uses only attributes, so it needs
/// no script or stylesheet. It is drawn once for all viewers.
/// </summary>
internal static class PriceChart
{
    /// <summary>The target number of points in a chart. A much longer history is sampled evenly, always including the last offer.</summary>
    public const int TargetPoints = 400;

    private const int Height = 240;
    private const int Left = 84;
    private const int Bottom = 212;
    private const int Top = 16;

    /// <summary>Renders the price chart as SVG.</summary>
    /// <param name="isNarrow">Whether to draw the chart for phones, at half the width with the same font size.</param>
    public static byte[] Draw(AuctionRoom room, AcceptedOffer? top, bool isDark, bool isNarrow)
    {
        var width = isNarrow ? 360 : 720;
        var (textColour, gridColour, brand, shadeColour) = isDark ? ("#b4c0cd", "#2d3a49", "#8cc1ff", "#12263d") : ("#4d5a6a", "#dfe4ea", "#0b4a8f", "#f0f3f7");
        var offers = SampleOffers(top);
        var start = room.Terms.Ladder.Start;
        var best = top?.Price ?? start;
        var (low, high) = best < start ? (best, start) : (start, best);
        if (low == high)
        {
            high += room.Terms.Ladder.Step;
        }

        var svg = new StringBuilder();
        svg.Append(
            CultureInfo.InvariantCulture,
            $"<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {Height}\" font-family=\"sans-serif\" font-size=\"13\">");
        var listed = offers.LastOrDefault(offer => offer.IsOfListing);
        if (listed is not null)
        {
            svg.Append(
                CultureInfo.InvariantCulture,
                $"<rect x=\"{Left}\" y=\"{Top}\" width=\"{X(listed.Height) - Left:0.#}\" height=\"{Bottom - Top}\" fill=\"{shadeColour}\"/>");
        }

        for (var i = 0; i <= 4; i++)
        {
            var price = new Money(low.Fen + (high.Fen - low.Fen) * i / 4);
            svg.Append(
                CultureInfo.InvariantCulture,
                $"<line x1=\"{Left}\" x2=\"{width}\" y1=\"{Y(price):0.#}\" y2=\"{Y(price):0.#}\" stroke=\"{gridColour}\"/>");
            svg.Append(
                CultureInfo.InvariantCulture,
                $"<text x=\"{Left - 8}\" y=\"{Y(price) + 4:0.#}\" text-anchor=\"end\" fill=\"{textColour}\">{AuctionLabels.Yuan(price)}</text>");
        }

        if (offers.Count > 0)
        {
            var path = new StringBuilder(string.Create(CultureInfo.InvariantCulture, $"M{Left} {Y(start):0.#}"));
            foreach (var offer in offers)
            {
                path.Append(CultureInfo.InvariantCulture, $"H{X(offer.Height):0.#}V{Y(offer.Price):0.#}");
            }

            svg.Append(CultureInfo.InvariantCulture, $"<path d=\"{path}\" fill=\"none\" stroke=\"{brand}\" stroke-width=\"2.5\"/>");
            svg.Append(CultureInfo.InvariantCulture, $"<circle cx=\"{X(top!.Height):0.#}\" cy=\"{Y(top.Price):0.#}\" r=\"4.5\" fill=\"{brand}\"/>");
        }

        svg.Append(CultureInfo.InvariantCulture, $"<text x=\"{Left}\" y=\"{Height - 8}\" fill=\"{textColour}\">1</text>");
        svg.Append(
            CultureInfo.InvariantCulture,
            $"<text x=\"{width - 8}\" y=\"{Height - 8}\" text-anchor=\"end\" fill=\"{textColour}\">{top?.Height ?? 0}</text></svg>");
        return Encoding.UTF8.GetBytes(svg.ToString());

        double X(long offerNumber) => Left + (width - 12 - Left) * (double)offerNumber / Math.Max(top?.Height ?? 1, 10);

        double Y(Money price) => Bottom - (Bottom - Top - 8) * (double)(price.Fen - low.Fen) / (high.Fen - low.Fen);
    }

    private static List<AcceptedOffer> SampleOffers(AcceptedOffer? top)
    {
        var stride = Math.Max(1, (top?.Height ?? 0) / TargetPoints);
        var offers = (top?.Down() ?? []).Where(offer => offer == top || offer.Height % stride == 0).ToList();
        offers.Reverse();
        return offers;
    }
}
