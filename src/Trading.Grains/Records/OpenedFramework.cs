using Trading.Grains.Frameworks;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Records;

/// <summary>The record of a framework agreement. The public form withholds applications and their refusals, and nothing else.</summary>
public sealed class OpenedFramework : EventRecord<Framework, FrameworkEvent>
{
    internal OpenedFramework(RecordArchive archive, Func<Stream>? spool, IReadOnlyCollection<Certificate>? pinned)
        : base(archive, spool, pinned)
    {
    }

    /// <summary>The agreement's number.</summary>
    public string Id => Manifest.Head.Project;

    public override string Stream => StreamId.Of(FrameworkGrain.Kind, Id).Value;

    /// <summary>No officer of the centre acts on an agreement: it is the centre's whose log has it.</summary>
    internal override string Centre => (Certificates.TryGetValue(LogKey.Key.Id, out var found) ? found[0].CreditCode : null)
        ?? throw new CheckFailedException("the record has no certificate for the log's key");

    /// <exception cref="CheckFailedException">It does not begin with its terms.</exception>
    internal FrameworkBegun Begun => Acts is [{ Event: FrameworkBegun begun }, ..] ? begun : throw new CheckFailedException("the record does not begin with the terms");

    internal override IEnumerable<UsedCertificate> CertificatesIn(object @event) => @event switch
    {
        FrameworkApplied e => [ConsentChecks.SignerOf(e.Signed, e.By)],
        EntrantAdmitted e => [ConsentChecks.SignerOf(e.Signed, e.By)],
        RoundOfferMade e => [ConsentChecks.SignerOf(e.Signed, e.By)],
        CallOffSigned e => [ConsentChecks.SignerOf(e.Signed, e.By)],
        _ => [],
    };

    private protected override ActReplay<Framework, FrameworkEvent> ActReplay() => new FrameworkReplay(this);
}
