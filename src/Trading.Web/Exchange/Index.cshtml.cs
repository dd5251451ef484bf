using System.Globalization;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Exchange;
using Trading.Grains.Outbox;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Exchange;

/// <summary>The reporting page (数据报送): pending, accepted and rejected messages, with the reasons for rejection.</summary>
internal sealed class ExchangeModel(IServiceProvider services, ISentMessageIndex sent, CurrentUserAccessor visitors) : PageModel
{
    public ExchangeView View { get; private set; } = null!;

    public SentPage Found { get; private set; } = null!;

    public Delivery? Delivery { get; private set; }

    /// <summary>The role in which the viewer may resend rejected messages, or null.</summary>
    public Role? Reporter { get; private set; }

    public DestinationView Hub => View.Destinations.First(one => one.Name == ExchangeView.National);

    public async Task OnGetAsync(string? delivery, [FromQuery] string? page)
    {
        View = ExchangeApi.BuildView(services);
        Delivery = delivery is "taken" or "refused" ? ExchangeApi.DeliveryOf(delivery) : null;
        Found = sent.Find(new SentMessageQuery(
            ExchangeView.National,
            Delivery,
            Page: int.TryParse(page, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 1));
        Reporter = ExchangeForms.ReporterOf(await visitors.Find());
    }
}
