using System.Net;
using Trading.Application.Pipeline;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Web.Identity;

/// <summary>
/// Notes from where a committee's members work, each time that it is another place than before: what a web server can know of whether an
/// expert sits where it should (电子监察). It refuses nobody, for networks change by themselves; the supervisor looks.
/// </summary>
internal sealed class SeatWatch(ISeatMask mask, IGrainFactory grains, CommandSender sender)
{
    /// <summary>Notes it after an act or a look; does nothing for who has no seat.</summary>
    public async Task Note(HttpContext http, Actor member, TenderId tender, LotId lot)
    {
        if (member.Role is not (Role.Expert or Role.Tenderee) || SessionTicket.Of(http.User) is not { } session)
        {
            return;
        }

        var place = new SeatPlace(
            session.Id,
            mask.Of(tender, lot, member, NetworkOf(http.Connection.RemoteIpAddress)),
            mask.Of(tender, lot, member, $"browser {http.Request.Headers.UserAgent}"));
        var grain = grains.GetGrain<ITenderGrain>(tender.Value);
        if (!await grain.IsNewPlace(lot, member, place))
        {
            return;
        }

        // The member may come back to this place and be noted here again: that is another act.
        await sender.Send(tender.Value, member, new NotePlace(lot, place));
    }

    /// <summary>The part of an address that stays while a provider gives the same line new addresses: 24 bits, of IPv6 48.</summary>
    internal static string NetworkOf(IPAddress? address)
    {
        var bytes = (address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address)?.GetAddressBytes() ?? [];
        return $"network {Convert.ToHexString(bytes.AsSpan(0, bytes.Length == 4 ? 3 : Math.Min(6, bytes.Length)))}";
    }
}
