using Trading.Grains.Settings;
using Trading.Web.Resources;

namespace Trading.Web.Components;

/// <summary>Gives the texts of each request the number to call: the service telephone, or else the one with which the centre was registered.</summary>
internal sealed class CentrePhone(RequestDelegate next, CentreNotices said)
{
    public Task InvokeAsync(HttpContext context)
    {
        string?[] phones = [said.Contact?.Phone, context.RequestServices.GetService<InstalledCentres>()?.First.Phone];
        context.Items[Texts.PhoneItem] = phones.FirstOrDefault(phone => !PhoneNumber.IsPlaceholder(phone));
        return next(context);
    }
}
