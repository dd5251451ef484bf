using Trading.Proofs.Certificates;

namespace Trading.Grains.Dossiers;

// A forwarder for programs written against release 4ea24d56.

[Obsolete("Use DossierZipReader.")]
public static class OpenedDossier
{
    public static DossierZipReader Open(
        Stream zip, Func<Stream> spool, IReadOnlyCollection<Certificate>? pinned = null) =>
        DossierZipReader.Open(zip, spool, pinned);
}
