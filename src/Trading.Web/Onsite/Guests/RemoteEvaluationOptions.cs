using System.Collections.Immutable;
using Trading.Grains.Guests;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Web.Onsite.Guests;

/// <summary>
/// Settings that list the partner centres with which this centre shares evaluation seats
/// (docs/concepts/onsite/remote-evaluation.md).
/// </summary>
public sealed record RemoteEvaluationOptions
{
    public const string Section = "Guests";

    /// <summary>
    /// Partner centres, separated by semicolons. Each entry is the centre's URL, a space, and the path of its signing
    /// certificate file.
    /// </summary>
    public string Partners { get; init; } = "";

    internal static RemoteEvaluationOptions Of(IConfiguration configuration) =>
        configuration.GetSection(Section).Get<RemoteEvaluationOptions>() ?? new RemoteEvaluationOptions();

    /// <summary>Parses the configured partner centres.</summary>
    /// <exception cref="InvalidDataException">The setting cannot be used.</exception>
    internal PartnerCentreRegistry ReadPartners(string? origin)
    {
        var entries = Partners.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        ImmutableArray<PartnerCentre> all = [.. entries.Select(ReadOne)];
        var own = OriginOf(origin);
        if (all.IsEmpty)
        {
            return new PartnerCentreRegistry("", []);
        }

        if (own is null)
        {
            throw new InvalidDataException(
                "Guests:Partners requires a valid Centre:Origin, the URL that partner centres use for this centre.");
        }

        if (all.Length > Grains.Guests.PartnerCentreRegistry.MaxPartners || RepeatsAnAddress(all, own))
        {
            throw new InvalidDataException(
                "Guests:Partners must list at most 100 centres, without duplicates and without this centre.");
        }

        return new PartnerCentreRegistry(own, all);
    }

    private static bool RepeatsAnAddress(ImmutableArray<PartnerCentre> partners, string own) =>
        partners.Select(one => one.Address).Append(own).Distinct().Count() <= partners.Length;

    private static PartnerCentre ReadOne(string entry)
    {
        if (entry.Split(' ', 2, StringSplitOptions.TrimEntries) is not [var address, var file] || OriginOf(address) is not { } origin)
        {
            throw new InvalidDataException(
                "Guests:Partners must give each centre a URL and a certificate file, separated by a space. The URL must have no path and begin with https://, or with http:// for a loopback address.");
        }

        try
        {
            return new PartnerCentre(origin, Certificate.FromPem(File.ReadAllText(file)));
        }
        catch (Exception e) when (e is FormatException or IOException)
        {
            throw new InvalidDataException($"Guests:Partners: the file for {origin} is not there, or holds no SM2 certificate.", e);
        }
    }

    private static string? OriginOf(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { PathAndQuery: "/", UserInfo: "", Fragment: "" }
            and ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })
        && url.GetLeftPart(UriPartial.Authority) is var origin && RecordForm.Origin.Matches(origin) ? origin : null;
}
