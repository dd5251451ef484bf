using Trading.Proofs.Primitives;
using Trading.Silo;
using Trading.Silo.Backups;
using Trading.Silo.Leases;
using Trading.Web.Platform.Identity;

namespace Trading.Web;

/// <summary>
/// The operator's storage commands, which use <c>--data</c>, <c>--database</c> and the other settings:
/// <list type="bullet">
/// <item><c>--backup DIR [--keys DIR] [--with-recordings]</c> backs up a centre, which may keep running;</item>
/// <item><c>--restore DIR [--keys DIR] [--accept-damage]</c> restores a backup into an empty location;</item>
/// <item><c>--verify-backup DIR [--keys DIR]</c> checks a backup's contents;</item>
/// <item><c>--repair DIR [--document DIGEST]</c> replaces damaged files from a backup;</item>
/// <item><c>--move</c> migrates a stopped centre from SQLite to the configured database;</item>
/// <item><c>--move-documents</c> moves its documents to the configured store.</item>
/// </list>
/// </summary>
internal static class StorageMaintenanceCommand
{
    private const string Backup = "--backup";
    private const string Restore = "--restore";
    private const string Verify = "--verify-backup";
    private const string Repair = "--repair";
    private const string AcceptDamage = "--accept-damage";
    private const string Move = "--move";
    private const string MoveDocuments = "--move-documents";
    private const string Keys = "--keys";
    private const string WithRecordings = "--with-recordings";

    public static bool IsRequested(string[] args) => args.Any(arg => arg is Backup or Restore or Verify or Repair or Move or MoveDocuments);

    /// <returns>0 on success; otherwise 1, with a message on <paramref name="errors"/>.</returns>
    public static int Run(string[] args, TextWriter output, TextWriter errors, TimeProvider time)
    {
        var (backup, restore, keys) = (ExtractOption(ref args, Backup), ExtractOption(ref args, Restore), ExtractOption(ref args, Keys));
        var (verify, repair, document) = (ExtractOption(ref args, Verify), ExtractOption(ref args, Repair), ExtractOption(ref args, "--document"));
        var options = CentreHostBuilder.StoreOptionsOf([.. args.Where(arg => arg is not (Move or MoveDocuments or WithRecordings or AcceptDamage))]);
        if (backup is not null)
        {
            return MakeBackup(options, backup, keys, args.Contains(WithRecordings), output, errors, time);
        }

        if (verify is not null)
        {
            var (manifest, damage) = BackupVerifier.Run(verify, keys ?? options.Data);
            output.WriteLine($"The backup of {manifest.MadeAt:u} is {(damage.IsEmpty ? "intact" : "damaged")}.");
            return Report(damage, errors);
        }

        if (repair is not null)
        {
            return RepairFiles(options, repair, document, output, errors);
        }

        if (restore is not null)
        {
            var keyFolder = Path.Combine(keys ?? options.Data, "keys");
            KeyFolder.Check(keyFolder);
            var logKey = CentreKeyFile.Open(Path.Combine(keyFolder, $"{CentreKeys.Log}.key"));
            var (manifest, damage) = CentreRestore.Run(restore, keys, options, logKey, time, args.Contains(AcceptDamage));
            output.WriteLine(
                $"Restored the backup of {manifest.MadeAt:u} into {options.Data}. Later commands are not in it. "
                + "The first start publishes the lost period, so that bidders can present their receipts.");
            if (options.Log.Origin != manifest.LogOrigin)
            {
                output.WriteLine(
                    $"The public log has a new name. Set Log:Origin={options.Log.Origin} in the settings of every node: the centre does not start under another name.");
            }

            var recordings = new RecordingBackup(options, restore);
            if (damage.Databases.IsEmpty && recordings.CountMissingFromCentre() is > 0 and var missing)
            {
                output.WriteLine(
                    $"{missing} recording segments are missing from {recordings.InCentre} and from this backup. They cannot be played until you copy them there.");
            }

            return Report(damage, errors);
        }

        try
        {
            if (args.Contains(MoveDocuments))
            {
                var count = DocumentStorageMigration.Run(options).GetAwaiter().GetResult();
                output.WriteLine($"Moved {count} documents. Start the centre with this Documents:Place from now on.");
                return 0;
            }

            SqliteToPostgresMigration.Run(options);
        }
        catch (LeaseHeldException e)
        {
            errors.WriteLine($"{e.Message} Stop the centre first, then move it.");
            return 1;
        }

        output.WriteLine(
            $"Moved the centre to PostgreSQL. Start it with --database from now on. The old SQLite files in {options.Data} now have the suffix {SqliteToPostgresMigration.Moved}.");
        return 0;
    }

    private static int MakeBackup(
        SiloOptions options, string folder, string? keys, bool withRecordings, TextWriter output, TextWriter errors, TimeProvider time)
    {
        var manifest = CentreBackup.Make(options, folder, time, withRecordings);
        if (keys is not null)
        {
            KeyFolder.Copy(options.Data, keys);
        }

        var damage = manifest.KnownDamage();
        output.WriteLine(damage.IsEmpty ? $"Backed up to {folder}." : $"The backup in {folder} contains damage. Keep the earlier backups.");
        output.WriteLine(keys is null
            ? $"A restore needs data.key and keys/, which are not in the backup. Copy them with {Keys} DIR and store them separately."
            : $"The keys are in {keys}. Store them separately from the backup, with a different person.");
        if (manifest.PlaintextDocuments > 0)
        {
            output.WriteLine(
                $"{manifest.PlaintextDocuments} restricted documents in this backup are not encrypted yet. Back up again after the centre has encrypted them.");
        }

        var recordings = new RecordingBackup(options, folder);
        var missing = damage.Databases.IsEmpty ? recordings.CountMissingFromBackup() : 0;
        if (missing > 0 && withRecordings)
        {
            errors.WriteLine($"{missing} recording segments are missing from {recordings.InCentre}. Mount the folder or look for them in an earlier backup.");
        }
        else if (missing > 0)
        {
            output.WriteLine($"{missing} recording segments are not in this backup. Add {WithRecordings}, or copy {recordings.InCentre} separately.");
        }

        return Math.Max(Report(damage, errors), missing > 0 && withRecordings ? 1 : 0);
    }

    private static int RepairFiles(SiloOptions options, string backup, string? document, TextWriter output, TextWriter errors)
    {
        Digest? only = document is null ? null
            : Digest.TryParse(document, out var digest) ? digest
            : throw new InvalidDataException("--document needs the 64 hexadecimal digits of a document's digest.");
        var results = Task.Run(() => DamagedFileRepair.Run(options, backup, only)).GetAwaiter().GetResult();
        foreach (var (name, isRepaired) in results)
        {
            (isRepaired ? output : errors).WriteLine(isRepaired ? $"Repaired {name}." : $"{backup} has no intact copy of {name}. Try another backup.");
        }

        if (results.Count == 0)
        {
            output.WriteLine("Found no damage.");
        }

        return results.TrueForAll(one => one.IsRepaired) ? 0 : 1;
    }

    private static int Report(BackupDamage damage, TextWriter errors)
    {
        damage.Lines.ToList().ForEach(errors.WriteLine);
        return damage.IsEmpty ? 0 : 1;
    }

    /// <summary>Removes an option and its value from the arguments. Returns the value, or null if the option is absent.</summary>
    /// <exception cref="InvalidDataException">The option has no value.</exception>
    internal static string? ExtractOption(ref string[] args, string name)
    {
        var at = Array.IndexOf(args, name);
        if (at < 0)
        {
            return null;
        }

        if (at + 1 == args.Length || args[at + 1].StartsWith("--", StringComparison.Ordinal))
        {
            throw new InvalidDataException($"{name} needs a folder after it.");
        }

        var value = args[at + 1];
        args = [.. args[..at], .. args[(at + 2)..]];
        return value;
    }
}
