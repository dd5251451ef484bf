using System.Text.Json;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Web;

/// <summary>
/// A start is mostly the loading of types and the compiling of code, one after the other. What it will soon need is asked for on another processor
/// meanwhile. Nobody waits for this: whatever fails here fails again where it is needed, and is told there.
/// </summary>
internal static class HeadStart
{
    /// <summary>While the node's services are named.</summary>
    public static void OfCode() => Beside(() =>
    {
        _ = CipherSuite.Default;
        _ = Sm2PrivateKey.FromScalar(Digest.OfUtf8(nameof(HeadStart)).AsSpan()).Sign([]);
        _ = LawInForce.OfRelease;
        _ = Regions.Of(PartyId.Platform);
        _ = Acts.All;
    });

    /// <summary>While the node's services start.</summary>
    public static void OfFirstActs() => Beside(() =>
    {
        _ = EventCodec<PartyEvent>.Instance;
        _ = GrainJson.Options.GetTypeInfo(typeof(PartyCommand));
        _ = JsonSerializer.SerializeToElement(new Answer(null, []), GrainJson.Options);
    });

    private static void Beside(Action work) => _ = Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
