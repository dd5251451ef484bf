using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Guests;

/// <summary>Lists the seats that a tender's committees booked at other centres.</summary>
public interface IRemoteBookingQuery
{
    /// <summary>
    /// Returns the tender's seat bookings at other centres, earliest first. Each includes the signed messages that the
    /// two centres exchanged.
    /// </summary>
    Task<ImmutableArray<RemoteBooking>> Of(TenderId tender);
}

/// <summary>
/// Reads the seats that committees booked at other centres. Each day's bookings are held in a separate grain.
/// </summary>
public sealed class RemoteBookingDirectory(IGrainFactory grains) : IRemoteBookingQuery
{
    public Task<RemoteBookingIndex> Index() => grains.GetGrain<IGuestIndexGrain>(IGuestIndexGrain.Key).View();

    public Task<RemoteBookingDay> Day(DateOnly day) => grains.GetGrain<IGuestsGrain>(IGuestsGrain.KeyOf(day)).View();

    public async Task<ImmutableArray<RemoteBooking>> Of(TenderId tender) =>
        [
            .. (await ReadBookings(
                (await Index()).Days.Where(day => day.Value.Contains(tender)).Select(day => day.Key)))
                .Where(booking => booking.Purpose?.Tender == tender)
        ];

    /// <summary>Returns the bookings on or after a date, earliest first.</summary>
    public async Task<ImmutableArray<RemoteBooking>> Since(DateOnly first) => await ReadBookings((await Index()).Days.Keys.Where(day => day >= first));

    private async Task<ImmutableArray<RemoteBooking>> ReadBookings(IEnumerable<DateOnly> days) =>
        [.. (await Task.WhenAll(days.Select(Day))).SelectMany(day => day.Stays).OrderBy(booking => booking.From)];
}
