using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Trading.Proofs.Log;

namespace Trading.Proofs.TimeStamps;

/// <summary>
/// A log checkpoint with its chain of timestamps. The first covers the signed checkpoint. Each renewal also covers all
/// earlier timestamps, with a longer digest, so that the evidence outlasts an expired certificate or a broken algorithm
/// (as in RFC 4998).
/// </summary>
/// <param name="Checkpoint">The signed note, as it was published.</param>
/// <param name="Tokens">The RFC 3161 tokens in base64, oldest first.</param>
public sealed record LogStamp(string Checkpoint, ImmutableArray<string> Tokens)
{
    /// <summary>The maximum number of timestamps per checkpoint, enough for a century of renewals.</summary>
    public const int TokenLimit = 32;

    /// <summary>Parses the checkpoint.</summary>
    /// <exception cref="FormatException">The checkpoint is malformed.</exception>
    public Checkpoint Read() => Log.Checkpoint.Parse(SignedNote.Parse(Checkpoint).Text);

    /// <summary>Parses all timestamp tokens.</summary>
    /// <exception cref="FormatException">A token is malformed.</exception>
    public ImmutableArray<TimeStamp> Stamps() => [.. Tokens.Select(token => TimeStamp.Read(Convert.FromBase64String(token)))];

    /// <summary>Returns the bytes that the next timestamp must cover.</summary>
    public byte[] Evidence() => Evidence(Tokens.Length);

    /// <summary>
    /// Returns null if every timestamp is valid and each renewal came before the previous certificate expired;
    /// otherwise an error message.
    /// </summary>
    /// <param name="roots">
    /// The trusted authorities or their issuers. Null accepts any authority, without verifying its identity.
    /// </param>
    public string? Fault(IReadOnlyCollection<StampCertificate>? roots)
    {
        if (Tokens.IsDefaultOrEmpty || Tokens.Length > TokenLimit)
        {
            return "there is no time stamp";
        }

        var stamps = Stamps();
        for (var i = 0; i < stamps.Length; i++)
        {
            var fault = stamps[i].Fault(Evidence(i), roots) ?? (i == 0 ? null : CheckRenewal(stamps[i - 1], stamps[i]));
            if (fault is not null)
            {
                return fault;
            }
        }

        return null;
    }

    private static string? CheckRenewal(TimeStamp previous, TimeStamp renewal)
    {
        if (renewal.Algorithm!.Hash([]).Length < StampAlgorithm.Sha384.Hash([]).Length)
        {
            return "it was renewed with a digest shorter than SHA-384";
        }

        if (!previous.Certificate!.HeldAt(renewal.At))
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"it was renewed at {renewal.At:O}, when the certificate of {previous.Service} was not valid");
        }

        return null;
    }

    private byte[] Evidence(int count) =>
        [.. Encoding.UTF8.GetBytes(Checkpoint), .. Tokens.Take(count).SelectMany(Convert.FromBase64String)];
}
