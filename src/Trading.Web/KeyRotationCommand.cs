using System.Security.Cryptography;
using Trading.Silo;
using Trading.Silo.AtRest;
using Trading.Silo.Leases;
using Trading.Silo.Log;
using Trading.Web.Platform.Identity;

namespace Trading.Web;

/// <summary>
/// Rotates a key of a stopped centre, using <c>--data</c>, <c>--database</c> and the other settings:
/// <list type="bullet">
/// <item><c>--new-data-key</c> puts all non-public data under a new <c>data.key</c>;</item>
/// <item><c>--new-log-key [--from DIR]</c> continues the public log under a new key;</item>
/// <item><c>--new-signing-key [--from DIR]</c> replaces the signing key with one that the old key endorses.</item>
/// </list>
/// In production the CA issues the new pair, and <c>--from</c> names its folder. Run the same command again to finish an interrupted rotation.
/// </summary>
internal static class KeyRotationCommand
{
    private const string DataKeyFlag = "--new-data-key";
    private const string LogKeyFlag = "--new-log-key";
    private const string SigningKeyFlag = "--new-signing-key";
    private const string FromFlag = "--from";

    public static bool IsRequested(string[] args) => args.Any(arg => arg is DataKeyFlag or LogKeyFlag or SigningKeyFlag);

    /// <returns>0 on success; 1, with a message on <paramref name="errors"/>, if the centre is running.</returns>
    public static int Run(string[] args, TextWriter output, TextWriter errors, TimeProvider time)
    {
        var from = StorageMaintenanceCommand.ExtractOption(ref args, FromFlag);
        var flag = args.Single(arg => arg is DataKeyFlag or LogKeyFlag or SigningKeyFlag);
        args = [.. args.Where(arg => arg != flag)];
        var (stores, centre) = (CentreHostBuilder.StoreOptionsOf(args), CentreHostBuilder.OptionsOf(args));
        try
        {
            switch (flag)
            {
                case DataKeyFlag:
                    DataKeyRotation.Run(stores);
                    output.WriteLine(
                        $"Rotated data.key in {stores.Data}. Copy it to the other nodes and the key backup. Keep the old key too: earlier backups need it.");
                    break;
                case LogKeyFlag:
                    CentreKeys.Rotate(
                        centre, CentreKeys.Log, from, RandomNumberGenerator.Fill, time.GetUtcNow(),
                        (former, next) => LogKeyRotation.Run(stores, former, next));
                    output.WriteLine("Rotated the public log's key. Announce the new key from /api/log/key; /api/log/keys lists the earlier ones.");
                    break;
                default:
                    OfflineMaintenance.Run(stores, () => CentreKeys.Rotate(centre, CentreKeys.Signing, from, RandomNumberGenerator.Fill, time.GetUtcNow()));
                    output.WriteLine("Rotated the signing key. The old key has endorsed the new one, which is used from the next start. Back up keys/ again.");
                    break;
            }

            return 0;
        }
        catch (LeaseHeldException e)
        {
            errors.WriteLine($"{e.Message} Stop the centre first, then change its key.");
            return 1;
        }
    }
}
