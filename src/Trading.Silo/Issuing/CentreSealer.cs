using Microsoft.Extensions.Logging;
using Trading.Documents;
using Trading.Grains.Documents;
using Trading.Grains.Records;
using Trading.Grains.Revocations;
using Trading.Grains.Settings;
using Trading.Grains.TimeStamps;
using Trading.Proofs.Certificates;
using Trading.Silo.Records;
using Trading.Silo.Revocations;
using Trading.Silo.TimeStamps;

namespace Trading.Silo.Issuing;

/// <summary>
/// Adds the centre's electronic seal to a file, with the certificate chain, the stored CRLs and a timestamp. If any of
/// those three is unavailable, the file is issued without it.
/// </summary>
internal sealed partial class CentreSealer(
    DocumentRenderer renderer, ArchiveOptions centre, InstalledCentres centres, ICertificateRevocations revocations, IDocumentStore documents,
    ITimestampAuthorities services, TimestampClient timestamps, TimeProvider time, ILogger<CentreSealer> log)
{
    public async Task<byte[]> Seal(
        OfficialDocument content, DocumentFileFormat format, IssuerSeal[] seals, DateTimeOffset issuedAt, CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        var seal = new CentreSeal(centre.Centre, centre.CentreCertificate, now)
        {
            Name = centres.Of(null).Name,
            IssuedAt = issuedAt,
            Issuers = centre.Issuers,
            RevocationLists = await LoadCrls(content, [centre.CentreCertificate, .. seals.Select(one => one.Certificate)], now, cancellation),
            ExpectsTimestamp = !(await services.Addresses(cancellation)).IsEmpty,
        };
        var file = renderer.Sign(content, format, seals, seal);
        var timestamp = seal.ExpectsTimestamp ? await timestamps.Timestamp(file.Signature, cancellation) : null;
        if (seal.ExpectsTimestamp && timestamp is not { Token.Length: <= OfficialDocumentLimits.TimestampBytes })
        {
            DocumentPartOmitted(log, content.Title, "a timestamp", timestamp is null ? "no service responded" : "the token is too large");
            timestamp = null;
        }

        return file.Finish(timestamp);
    }

    private async Task<List<byte[]>> LoadCrls(OfficialDocument content, Certificate[] signers, DateTimeOffset now, CancellationToken cancellation)
    {
        var lists = new List<byte[]>();
        foreach (var taken in ArchivedRevocationList.Choose(await revocations.GetRegister(), signers, centre.Issuers, now))
        {
            var stored = await documents.Describe(taken.List, cancellation);
            if (stored?.Size + lists.Sum(list => list.Length) <= OfficialDocumentLimits.RevocationBytes)
            {
                lists.Add(await StoredCrlReader.Read(documents, taken, cancellation));
            }
            else
            {
                DocumentPartOmitted(log, content.Title, "a CRL", stored is null ? "it is not in the store" : "it is too large");
            }
        }

        return lists;
    }

    [LoggerMessage(EventId = 5101, Level = LogLevel.Warning, Message = "The document {Title} is issued without {Part}: {Cause}")]
    private static partial void DocumentPartOmitted(ILogger log, string title, string part, string cause);
}
