using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>The dossiers of this installation and the cases about them. Whoever gives something of them to a person asks for the right, and records it.</summary>
public interface IDossiers
{
    /// <summary>The dossiers with pending work, in no order. They can lag their grains.</summary>
    IEnumerable<Dossier> Pending { get; }

    /// <summary>Reads all authorities' cases, newest first.</summary>
    IEnumerable<AuthorityCase> Cases { get; }

    /// <summary>Returns the cases of an authority that has its own login.</summary>
    IEnumerable<AuthorityCase> CasesOf(PartyId reader);

    /// <summary>Returns a page of lots, each as an index into its dossier: those without a volume, then the last ended.</summary>
    /// <param name="search">A part of the tender's id or name; empty for all.</param>
    Paged<(Dossier Dossier, int Lot)> Find(IReadOnlyCollection<Actor> actors, string search, int page, int size);

    /// <summary>The task list of a lot that has ended, as it stands now.</summary>
    Task<DossierTasks> Tasks(TenderId tender, LotDossier lot, CancellationToken cancellation = default);

    /// <summary>Starts the dossier of each lot that has ended and has none.</summary>
    Task Begin(TenderId tender, CancellationToken cancellation);

    /// <summary>Compiles a lot's unfiled documents into its next part, and returns the command that records it.</summary>
    Task<MakeVolume> Compile(TenderId tender, LotId lot, CancellationToken cancellation);

    /// <summary>Opens a part for reading.</summary>
    Task<IOpenVolume> Open(DossierVolume volume, CancellationToken cancellation = default);

    /// <summary>dossier-copy/1 of a copy, signed by the centre.</summary>
    SignedText Receipt(AuthorityCase of, CaseLook copy);
}

/// <summary>What a lot's dossier still waits for.</summary>
/// <param name="Missing">What the centre does not have.</param>
/// <param name="Unfiled">Papers that it has, and that are in no part yet.</param>
public sealed record DossierTasks(ImmutableArray<DossierGap> Missing, int Unfiled);

/// <summary>One part of a dossier, ready to be read.</summary>
public interface IOpenVolume
{
    /// <summary>Its dossier/1.</summary>
    DossierRecord Manifest { get; }

    /// <summary>The bytes of one of its files.</summary>
    /// <exception cref="InvalidDataException">They were lost or damaged in storage.</exception>
    Task<Stream> Read(Digest file, CancellationToken cancellation = default);

    /// <summary>Writes the whole zip, one file after another; <paramref name="zip"/> need not seek.</summary>
    Task Write(Stream zip, CancellationToken cancellation = default);
}
