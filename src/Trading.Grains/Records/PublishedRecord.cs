using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Parties;
using Trading.Grains.Revocations;
using Trading.Proofs.Certificates;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.TimeStamps;

namespace Trading.Grains.Records;

/// <summary>
/// Base class of all archives: a zip with an event stream, log proofs, certificates and the centre's signature. Each
/// part is parsed on first access. A missing or malformed part throws <see cref="InvalidDataException"/> or
/// <see cref="FormatException"/>, which fails the check that accessed it.
/// </summary>
public abstract class PublishedRecord : IDisposable
{
    private readonly Lazy<SignedText> _signedManifest;
    private readonly Lazy<ManifestRecord> _manifest;
    private readonly Lazy<ImmutableArray<ArchivedEvent>> _events;
    private readonly Lazy<ImmutableDictionary<Digest, ImmutableArray<Certificate>>> _keys;
    private readonly Lazy<ImmutableDictionary<Digest, Succession>> _successions;
    private readonly Lazy<ImmutableArray<Certificate>> _issuers;
    private readonly Lazy<SignedNote> _note;
    private readonly Lazy<NoteKey> _logKey;
    private readonly Lazy<ImmutableArray<EventInclusionProof>> _proofs;
    private readonly Lazy<ImmutableArray<ArchivedTimestamp>> _timestamps;
    private readonly Lazy<ImmutableArray<ArchivedRevocationList>> _revocations;
    private readonly Lazy<ImmutableArray<ArchivedCompanySuccession>> _companySuccessions;
    private readonly Lazy<ImmutableArray<ArchivedPartyEvent>> _partyEvents;
    private readonly Lazy<CreditCodeRules> _codeRules;
    private readonly Func<Stream>? _spool;
    private readonly SemaphoreSlim _unpacking = new(1, 1);
    private readonly ConcurrentDictionary<LawNote, LawInForce> _laws = new();

    private protected PublishedRecord(ArchiveZipReader archive, Func<Stream>? spool, IReadOnlyCollection<Certificate>? pinned)
    {
        Archive = archive;
        _spool = spool;
        Pinned = pinned;
        _signedManifest = new(() => SignedText.ParseFile(archive.ReadText(ArchivePaths.Manifest)));
        _manifest = new(() => ManifestRecord.Parse(SignedManifest.Text));
        _events = new(() => [.. ReadLines(ArchivePaths.Events).Select(line => ArchivedEvent.Read(line.Span))]);
        _keys = new(() => ReadCertificates(ArchivePaths.Certificates).ToImmutableDictionary(key => key[0].Id));
        _successions = new(() => ReadSuccessions().ToImmutableDictionary(one => one.Successor));
        _issuers = new(() => pinned is null ? [.. ReadCertificates(ArchivePaths.Issuers).SelectMany(key => key)]
            // If the user supplied trusted root certificates, ignore the archive's roots. The archive's intermediates
            // are safe to use, because they must chain to a trusted root.
            : [
                .. pinned.UnionBy(
                    ReadCertificates(ArchivePaths.Issuers).SelectMany(key => key).Where(issuer => !issuer.IsSelfIssued),
                    issuer => issuer.Fingerprint)
            ]);
        _note = new(() => SignedNote.Parse(archive.ReadText(ArchivePaths.Checkpoint)));
        _logKey = new(() => NoteKey.Parse(archive.ReadText(ArchivePaths.LogKey).TrimEnd('\n')));
        _timestamps = new(() => archive.Contains(ArchivePaths.Stamps)
            ? [.. ReadLines(ArchivePaths.Stamps).Select(line => CanonicalJson.Deserialize<ArchivedTimestamp>(line.Span))] : []);
        _revocations = new(() => archive.Contains(ArchivePaths.RevocationLists)
            ? [.. ReadLines(ArchivePaths.RevocationLists).Select(line => ReadRevocation(CanonicalJson.Deserialize<TakenList>(line.Span)))] : []);
        _partyEvents = new(() => archive.Contains(ArchivePaths.Changes)
            ? [.. ReadProvenEvents(ArchivePaths.Changes, ArchivePaths.ChangeProofs).Select(one => ArchivedPartyEvent.Read(this, one.Shown, one.Proof))] : []);
        _companySuccessions = new(() => [.. ReadChanges()]);
        _codeRules = new(() => archive.Contains(CreditCodeRules.FileName)
            ? CreditCodeRules.Parse(archive.ReadText(CreditCodeRules.FileName, CreditCodeRules.MaximumSize)) : CreditCodeRules.None);
        _proofs = new(() => [.. ReadLines(ArchivePaths.Proofs).Select(line => CanonicalJson.Deserialize<EventInclusionProof>(line.Span))]);
    }

    public ArchiveZipReader Archive { get; }

    /// <summary>The archive's manifest (format record/1) with the centre's signature.</summary>
    public SignedText SignedManifest => _signedManifest.Value;

    public ManifestRecord Manifest => _manifest.Value;

    /// <summary>The stream all events belong to.</summary>
    public abstract string Stream { get; }

    public ImmutableArray<ArchivedEvent> Events => _events.Value;

    /// <summary>All signing and encryption certificates by key id; a renewed key has several.</summary>
    public ImmutableDictionary<Digest, ImmutableArray<Certificate>> Certificates => _keys.Value;

    /// <summary>The participants' key replacement statements, keyed by the new key's id.</summary>
    public ImmutableDictionary<Digest, Succession> Successions => _successions.Value;

    /// <summary>
    /// The trusted root certificates that the user supplied. If null, the roots inside the archive are used, but these
    /// cannot prove who the signers are.
    /// </summary>
    public IReadOnlyCollection<Certificate>? Pinned { get; }

    /// <summary>The trusted issuers: the archive's own, or the pinned roots and their intermediates.</summary>
    public ImmutableArray<Certificate> Issuers => _issuers.Value;

    /// <summary>
    /// Whether certificates marked TEST ONLY are accepted. They are accepted, and reported, if the user supplied no
    /// trusted roots or supplied a root that is itself TEST ONLY.
    /// </summary>
    public bool AllowTestOnly => Pinned?.Any(root => root.IsTestOnly) ?? true;

    public SignedNote Note => _note.Value;

    public NoteKey LogKey => _logKey.Value;

    /// <summary>The log's current and former keys; a proof under any of them belongs to this log.</summary>
    public IEnumerable<NoteKey> LogKeys => (Archive.Contains(ArchivePaths.FormerLogKeys)
        ? Archive.ReadText(ArchivePaths.FormerLogKeys).Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(NoteKey.Parse) : []).Prepend(LogKey);

    public Checkpoint Checkpoint => Checkpoint.Parse(Note.Text);

    public ImmutableArray<EventInclusionProof> Proofs => _proofs.Value;

    /// <summary>The log's RFC 3161 timestamps; empty in archives that predate them.</summary>
    public ImmutableArray<ArchivedTimestamp> Stamps => _timestamps.Value;

    /// <summary>The CAs' CRLs; empty in archives that predate them.</summary>
    public ImmutableArray<ArchivedRevocationList> Revocations => _revocations.Value;

    /// <summary>
    /// The records of company successions, in which a company with a different credit code became another company's
    /// legal successor. Empty if no participant relied on a succession.
    /// </summary>
    public ImmutableArray<ArchivedCompanySuccession> Changes => _companySuccessions.Value;

    /// <summary>The timestamp authorities that the user trusts, or their issuers; null to accept any.</summary>
    public IReadOnlyCollection<StampCertificate>? StampServices { get; set; }

    /// <summary>
    /// The trading centre's credit code, usually taken from the first event that records an action by the centre.
    /// Contract and framework agreement archives take it from the certificate of the log's key.
    /// </summary>
    /// <exception cref="CheckFailedException">The archive has no such event.</exception>
    internal abstract string Centre { get; }

    /// <summary>
    /// The operator's rules for extracting credit codes from certificates, as stored in the archive. Checks always use
    /// this copy, never the rules installed on the verifying machine.
    /// </summary>
    internal CreditCodeRules CodeRules => _codeRules.Value;

    /// <summary>
    /// The keys that the centre's reception staff confirmed as belonging to an organisation, with the time of each
    /// confirmation.
    /// </summary>
    internal IEnumerable<(string Party, Digest Key, DateTimeOffset At)> Bindings =>
        from entry in _partyEvents.Value
        where entry.Event is CertificateBound
        select (entry.Party.Value, ((CertificateBound)entry.Event).Certificate, entry.Event.At);

    /// <summary>
    /// Creates a lazy value that is computed with the archive's own rules for reading credit codes from certificates.
    /// The value then does not depend on which rules are active when it is first read.
    /// </summary>
    private protected Lazy<T> UnderCodeRules<T>(Func<T> compute) => new(() =>
    {
        using var rules = CodeRules.Use();
        return compute();
    });

    /// <summary>All events whose bodies the archive discloses.</summary>
    internal abstract IEnumerable<VisibleArchivedEvent> Said { get; }

    /// <summary>
    /// Whether this certificate's holder acted as an officer of the centre, and so cannot sign for the centre itself.
    /// </summary>
    internal abstract bool IsOfficer(Digest certificate);

    /// <summary>Whether the law requires the user who caused this event to remain anonymous.</summary>
    internal virtual bool HasAnonymousActor(object @event) => false;

    /// <summary>Returns the certificates that an event contains.</summary>
    internal abstract IEnumerable<CertificateUse> CertificatesIn(object @event);

    /// <summary>Returns the visibility of an event type.</summary>
    internal abstract Visibility VisibilityOf(string type);

    /// <summary>Whether the public archive may withhold the body of an event of this type.</summary>
    internal virtual bool MayWithhold(string type) => VisibilityOf(type) == Visibility.Restricted;

    /// <summary>
    /// Checks that replaying the rules reproduces the archived events of these types, and reports how many it
    /// reproduced. The first mismatch fails the check.
    /// </summary>
    internal abstract string CheckReplay(params ReadOnlySpan<string> types);

    /// <summary>
    /// The <c>LawNote</c> of each disclosed event that has one, in order. A note identifies the calendars, rules
    /// revision and overrides used for a decision.
    /// </summary>
    internal IEnumerable<LawNote> Notes => Said.Select(act => (act.Event as ILawNoted)?.Law).OfType<LawNote>();

    /// <summary>
    /// Returns the holiday calendars and legal rules under which an event was decided, as recorded in its
    /// <c>LawNote</c>. Older archives have no such notes, so they get the built-in calendars and the original rules.
    /// </summary>
    /// <exception cref="CheckFailedException">The archive lacks a calendar that the note references.</exception>
    internal LawInForce LawOf(LawNote? note) =>
        note is null ? LawInForce.BeforeNotes : _laws.GetOrAdd(note, noted => new LawInForce(CalendarChecks.Read(this, noted.Calendar), noted.Rules)
        {
            Parameters = LawParameterOverrides.IsValid(noted.Parameters)
                ? noted.Parameters
                : throw new CheckFailedException(
                    "the archive records a local setting for a legal time limit or threshold that is malformed or not "
                    + "allowed"),
            Known = version => CalendarChecks.Read(this, version),
        });

    /// <summary>
    /// Returns a key's certificate that was valid at a time, or its last one if none was; null if the key is not in the
    /// archive.
    /// </summary>
    internal Certificate? CertificateAt(Digest key, DateTimeOffset at) => !Certificates.TryGetValue(key, out var all) ? null
        : all.FirstOrDefault(one => at >= one.NotBefore && at < one.NotAfter.AddSeconds(1)) ?? all[^1];

    /// <summary>
    /// Returns a seekable copy of a file: in memory up to <see cref="ArchiveLimits.TextBytes"/>, otherwise spooled.
    /// </summary>
    public async Task<Stream> OpenSeekableAsync(string path)
    {
        var spool = Archive.SizeOf(path) <= ArchiveLimits.TextBytes ? new MemoryStream() : _spool?.Invoke();
        if (spool is null)
        {
            throw new CheckFailedException($"{path} is too large for memory, and no temporary storage is available");
        }

        // The entries share the zip's stream, so concurrent readers must extract them one at a time.
        await _unpacking.WaitAsync();
        try
        {
            await using var file = Archive.OpenFile(path);
            await file.CopyToAsync(spool);
        }
        finally
        {
            _unpacking.Release();
        }

        spool.Position = 0;
        return spool;
    }

    /// <summary>
    /// Creates an empty, seekable stream for temporary data. Uses the factory supplied by the caller, or a
    /// <c>MemoryStream</c> if there is none.
    /// </summary>
    public Stream Spool() => _spool?.Invoke() ?? new MemoryStream();

    public void Dispose()
    {
        Archive.Dispose();
        _unpacking.Dispose();
        GC.SuppressFinalize(this);
    }

    private List<ReadOnlyMemory<byte>> ReadLines(string path)
    {
        ReadOnlyMemory<byte> rest = Archive.ReadBytes(path);
        var lines = new List<ReadOnlyMemory<byte>>();
        while (rest.Length > 0)
        {
            var end = rest.Span.IndexOf((byte)'\n');
            if (end < 0)
            {
                throw new InvalidDataException($"{path}: the last line has no line feed.");
            }

            lines.Add(rest[..end]);
            rest = rest[(end + 1)..];
        }

        return lines;
    }

    /// <summary>Reads a folder's certificate files, each of which holds the certificates of one key.</summary>
    private IEnumerable<ImmutableArray<Certificate>> ReadCertificates(string folder)
    {
        foreach (var path in Archive.Paths.Where(path => path.StartsWith(folder, StringComparison.Ordinal)).Order(StringComparer.Ordinal))
        {
            ImmutableArray<Certificate> key = [.. Certificate.ReadAll(Archive.ReadText(path, 2 * Certificate.MaximumSize * PartyCertificate.RenewalLimit))];
            yield return key.Length > 0 && key.All(one => one.Id == key[0].Id) ? key : throw new InvalidDataException(
                $"{path} must contain one or more certificates, all for the same public key.");
        }
    }

    private IEnumerable<ArchivedCompanySuccession> ReadChanges() =>
        from entry in _partyEvents.Value
        where entry.Event is PartyChanged
        select new ArchivedCompanySuccession(entry.Party, ((PartyChanged)entry.Event).Successor!.Value, entry.Event.At);

    /// <summary>Reads the archived events of other streams, each with its inclusion proof.</summary>
    private protected IEnumerable<(ArchivedEvent Shown, EventInclusionProof Proof)> ReadProvenEvents(string path, string proofsPath)
    {
        var (events, proofs) = (ReadLines(path), ReadLines(proofsPath));
        return events.Count == proofs.Count
            ? events.Zip(proofs, (shown, proof) => (ArchivedEvent.Read(shown.Span), CanonicalJson.Deserialize<EventInclusionProof>(proof.Span)))
            : throw new InvalidDataException(
                $"{proofsPath} must contain, for each event, exactly one proof that the event is in the centre's "
                + "public audit log.");
    }

    private ArchivedRevocationList ReadRevocation(TakenList taken)
    {
        var path = ArchivePaths.Revocation(taken.List);
        var list = RevocationList.Read(Archive.ReadBytes(path, RevocationList.MaximumSize));
        return Digest.Of(list.Der.Span) != taken.List || list.ThisUpdate != taken.ThisUpdate
            ? throw new InvalidDataException(
                $"{path} does not match the hash or issue date recorded for this certificate revocation list.")
            : list.SignerAmong(Issuers) is { } signer && signer.Id == taken.Signer ? new ArchivedRevocationList(taken, list, signer)
            : throw new InvalidDataException(
                $"The certificate revocation list {path} cannot be verified: it is not signed by the CA that the "
                + "archive names for it, or that CA is not trusted.");
    }

    private IEnumerable<Succession> ReadSuccessions()
    {
        foreach (var path in Archive.Paths.Where(path => path.StartsWith(ArchivePaths.Successions, StringComparison.Ordinal)).Order(StringComparer.Ordinal))
        {
            var statement = SignedText.ParseFile(Archive.ReadText(path));
            var parsed = SucceedRecord.Parse(statement.Text);
            var others = statement.Signatures.Select(one => one.Certificate).Where(key => key != parsed.Successor).ToArray();
            yield return new Succession(parsed.Former, parsed.Successor, statement, others.Contains(parsed.Former) ? null :
            [
                .. others.Select(key =>
                    CertificateAt(key, parsed.Time)?.ToPem()
                    ?? throw new InvalidDataException($"{path}: the certificate {key} is missing from the archive.")),
            ]);
        }
    }
}

/// <summary>The inclusion proof of an event's leaf in the log.</summary>
public sealed record EventInclusionProof(long Version, long Index, ImmutableArray<Digest> Path);
