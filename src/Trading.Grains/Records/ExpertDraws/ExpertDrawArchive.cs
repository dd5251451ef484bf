using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Draws;

namespace Trading.Grains.Records;

/// <summary>
/// An expert draw's archive: its events and the resulting state. The public archive never contains the experts' names.
/// Once the name list is decrypted, the restricted archive includes the list and both key shares.
/// </summary>
public sealed partial class ExpertDrawArchive : EventStreamArchive<Draw, DrawEvent>
{
    private static readonly string UnsealedEventType = GrainJson.NameOf(typeof(NamesUnsealed));

    private readonly Lazy<Draw> _draw;

    internal ExpertDrawArchive(ArchiveZipReader archive, Func<Stream>? spool, IReadOnlyCollection<Certificate>? pinned)
        : base(archive, spool, pinned) =>
        _draw = new(() => Acts.Select(act => act.Event).OfType<DrawEvent>().Aggregate(DrawRules.Initial(Id), Draw.Evolve));

    /// <summary>The draw's number.</summary>
    public string Id => Manifest.Head.Draw
        ?? throw new CheckFailedException("the archive's manifest contains no draw id");

    public override string Stream => StreamId.Of(DrawGrain.Kind, Id).Value;

    /// <summary>The draw's state after its visible events.</summary>
    public Draw Draw => _draw.Value;

    /// <summary>
    /// Whether the list of drawn experts has been decrypted. This is also known in the public archive, which withholds
    /// the names.
    /// </summary>
    public bool IsUnsealed => Events.Any(shown => shown.Line.Type == UnsealedEventType);

    /// <summary>The trading centre's credit code, taken from the officer who started the draw.</summary>
    internal override string Centre => Draw.Opened?.By.Party.Value
        ?? throw new CheckFailedException("the archive lacks the event that starts the expert draw");

    internal override IEnumerable<CertificateUse> CertificatesIn(object @event) => @event switch
    {
        DrawCountersigned { Signed: { } signed } e => [ConsentChecks.SignerOf(signed, e.By)],
        PartyJoined joined =>
        [
            new CertificateUse(
                Certificate.FromPem(joined.EncryptionCertificate), joined.By.Party.Value, CertificateUsage.Encrypt),
        ],
        AppointmentAgreed appointed => [ConsentChecks.SignerOf(appointed.Signed, appointed.By)],
        _ => DrawRoundReplay.CertificatesIn(@event),
    };

    private protected override CommandReplay<Draw, DrawEvent> CreateReplay() => new DrawReplay(this);

    /// <summary>
    /// Reads the key shares and the experts' names from the restricted archive's files, and puts them back into their
    /// events. Replaying the decryption of the name list needs them.
    /// </summary>
    private protected override DecodedArchivedEvent<DrawEvent> WithPrivatePart(DecodedArchivedEvent<DrawEvent> act) => act.Event switch
    {
        HalfReleased e => act with { Event = e with { Half = ReadOrNull(ArchivePaths.KeySharePath(e.Keeper), path => Archive.ReadText(path).TrimEnd('\n')) } },
        NamesUnsealed e => act with { Event = e with { Names = ReadOrNull(ArchivePaths.Names, path => DrawnNames.Parse(Archive.ReadBytes(path))) } },
        _ => act,
    };

    /// <summary>
    /// Reads an archive file, or returns null if it is missing or malformed. The replay of the event that needs the
    /// file then fails, but checks that do not need the file are unaffected.
    /// </summary>
    private T? ReadOrNull<T>(string path, Func<string, T> read) where T : class
    {
        try
        {
            return Archive.Contains(path) ? read(path) : null;
        }
        catch (Exception e) when (ArchiveAssert.IsCausedByArchive(e))
        {
            return null;
        }
    }
}
