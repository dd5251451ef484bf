using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Trading.Grains.Guests;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Silo.Onsite.Guests;

/// <summary>Calls partner centres at their registered addresses.</summary>
internal sealed class PartnerClient(IHttpClientFactory clients, ISm2PrivateKey signer, TimeProvider clock) : IPartnerSeats
{
    public const string Client = "partners";

    /// <summary>Ignores unknown members, which later protocol versions may add.</summary>
    private static readonly JsonSerializerOptions LenientJson = new(GrainJson.Options) { UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip };

    /// <summary>Sends a signed statement. Returns null if the partner accepted it.</summary>
    public async Task<Refusal?> Send(PartnerCentre partner, SignedText record, CancellationToken cancellation)
    {
        // Sign the statement again if the centre's key has changed since it was first signed.
        var signed = record.Signatures[0].Certificate == signer.PublicKey.Id ? record : new SignedText(record.Text, []).With(signer);
        using var request = new HttpRequestMessage(HttpMethod.Post, partner.Address + PartnerCentreProtocol.Records)
        {
            Content = JsonContent.Create(signed, options: GrainJson.Options)
        };
        var (receipt, refusal) = await SendRequest<GuestReceipt>(request, cancellation);
        return refusal ?? (receipt!.Sm3 == signed.Sm3() ? null : RemoteBookingRefusal.GuestCentreSilent);
    }

    /// <summary>
    /// Returns the remote evaluation seats that a partner centre offers on a day, from its signed response, or the
    /// reason why the offer could not be obtained.
    /// </summary>
    public async Task<(SeatsRecord? Seats, Refusal? Refusal)> Seats(PartnerCentre partner, DateOnly day, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{partner.Address}{PartnerCentreProtocol.Seats}?day={IGuestsGrain.KeyOf(day)}");
        var (signed, refusal) = await SendRequest<SignedText>(request, cancellation);
        try
        {
            return (refusal ?? partner.Check(signed!, clock.GetUtcNow())) is { } wrong ? (null, wrong)
                : SeatsRecord.Parse(signed!.Text) is var seats
                    && (seats.Guest, seats.Day) == (partner.Address, BeijingDay.StartOf(day))
                    ? (seats, null)
                    : (null, RemoteBookingRefusal.GuestRecordWrong);
        }
        catch (FormatException)
        {
            return (null, RemoteBookingRefusal.GuestRecordWrong);
        }
    }

    private async Task<(T? Answer, Refusal? Refusal)> SendRequest<T>(HttpRequestMessage request, CancellationToken cancellation) where T : class
    {
        try
        {
            using var http = clients.CreateClient(Client);
            using var response = await http.SendAsync(request, cancellation);
            var body = await response.Content.ReadAsByteArrayAsync(cancellation);
            if (response.StatusCode == HttpStatusCode.OK)
            {
                return JsonSerializer.Deserialize<T>(body, LenientJson) is { } answer ? (answer, null) : (null, RemoteBookingRefusal.GuestCentreSilent);
            }

            var code = JsonSerializer.Deserialize<PartnerErrorBody>(body, LenientJson)?.Code;
            return (
                null,
                PartnerCentreProtocol.FindPermanentRefusal(code)
                    ?? (code is nameof(RemoteBookingRefusal.GuestCentreUnknown)
                        or nameof(RemoteBookingRefusal.GuestCertificateEnded)
                        ? RemoteBookingRefusal.GuestCentreUnknown
                        : RemoteBookingRefusal.GuestCentreSilent));
        }
        catch (Exception e)
            when (e is HttpRequestException or OperationCanceledException or JsonException or FormatException
                && !cancellation.IsCancellationRequested)
        {
            return (null, RemoteBookingRefusal.GuestCentreSilent);
        }
    }

    private sealed record PartnerErrorBody(string? Code);
}
