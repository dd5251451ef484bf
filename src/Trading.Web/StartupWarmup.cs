using System.Text.Json;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Web;

/// <summary>
/// Shortens startup, which is mostly sequential type loading and JIT compilation, by warming up code on another thread. The work is not
/// awaited: a failure recurs at the point of use and is reported there.
/// </summary>
internal static class StartupWarmup
{
    /// <summary>
    /// Warms up cryptography, rule packs and the endpoint catalogue in the background while the node's services are
    /// registered.
    /// </summary>
    public static void WarmUpCode() => RunInBackground(() =>
    {
        _ = CipherSuite.Default;
        _ = Sm2PrivateKey.FromScalar(Digest.OfUtf8(nameof(StartupWarmup)).AsSpan()).Sign([]);
        _ = LawInForce.OfRelease;
        _ = Regions.Of(PartyId.Platform);
        _ = ApiEndpointCatalog.All;
    });

    /// <summary>
    /// Warms up the JSON serialization of commands and events in the background while the node's services start.
    /// </summary>
    public static void WarmUpCommands() => RunInBackground(() =>
    {
        _ = EventCodec<PartyEvent>.Instance;
        _ = GrainJson.Options.GetTypeInfo(typeof(PartyCommand));
        _ = JsonSerializer.SerializeToElement(new CommandOutcome(null, []), GrainJson.Options);
    });

    private static void RunInBackground(Action work) =>
        _ = Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
