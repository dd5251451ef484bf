using System.Diagnostics;
using System.Security.Cryptography;
using Npgsql;

namespace Trading.Silo.Tests.Storage;

/// <summary>
/// A private PostgreSQL server (from Debian's package or PATH) on a Unix socket in a temporary folder, with fsync enabled. It starts with
/// the first test that needs it and stops when this process ends, even by a crash.
/// </summary>
internal sealed class PostgresServer : IDisposable
{
    private const string DebianInstallPath = "/usr/lib/postgresql";
    private const string Superuser = "postgres";

    /// <summary>
    /// Shell script that runs the PostgreSQL server. Each line on its standard input makes it kill and restart the
    /// server. When the test process ends, standard input closes and the script stops the server.
    /// </summary>
    private const string Script =
        """
        if [ -n "$3" ]
        then "$1/pg_basebackup" -d "$3" -D "$2/data" -R -C -S replica1 -c fast --no-sync
        else "$1/initdb" -D "$2/data" -U postgres -A trust -E UTF8 --locale=C --no-sync
        fi >"$2/log" 2>&1 || { cat "$2/log" >&2; exit 1; }
        while
          "$1/postgres" -D "$2/data" -k "$2" -c listen_addresses= -c max_connections=300 >>"$2/log" 2>&1 &
          read -r word
        do
          kill -QUIT $!
          wait $!
        done
        kill -QUIT $!
        wait $!
        rm -rf "$2"
        """;

    private static readonly TimeSpan StartupTimeout = TimeSpan.FromMinutes(2);
    private static readonly Lazy<PostgresServer> Shared = new(() => new PostgresServer());

    private readonly Process _shell;

    /// <summary>Starts a server that no other test uses.</summary>
    /// <param name="primary">The libpq connection string of the server to replicate; empty for a new database.</param>
    public PostgresServer(string primary = "")
    {
        if (SkipReason is { } reason)
        {
            throw new ServerNotInstalledException(reason);
        }

        // PostgreSQL refuses to run as root, so switch to the postgres user that its package normally creates, or else
        // to nobody.
        string[] switchUser = [];
        if (Environment.UserName == "root")
        {
            var user = File.ReadLines("/etc/passwd").Any(line => line.StartsWith("postgres:", StringComparison.Ordinal)) ? "postgres" : "nobody";
            Process.Start("chown", [user, Host]).WaitForExit();
            switchUser = ["setpriv", $"--reuid={user}", "--clear-groups"];
        }

        string[] command = [.. switchUser, "sh", "-c", Script, "sh", BinFolder!, Host, primary];
        _shell = Process.Start(new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardError = true,
            WorkingDirectory = "/",
        })!;
        var errors = _shell.StandardError.ReadToEndAsync();
        for (var started = Stopwatch.GetTimestamp(); !AcceptsConnections();)
        {
            if (_shell.WaitForExit(TimeSpan.FromMilliseconds(50)) || Stopwatch.GetElapsedTime(started) > StartupTimeout)
            {
                throw new InvalidOperationException($"PostgreSQL did not start: {(_shell.HasExited ? errors.Result : $"see {Host}/log")}");
            }
        }
    }

    /// <summary>The reason for skipping tests that need the server, or null if it is installed.</summary>
    public static string? SkipReason => BinFolder is null ? "PostgreSQL is not installed (Debian: postgresql)." : null;

    /// <summary>The folder that contains the PostgreSQL server's Unix socket.</summary>
    public static string Folder => Shared.Value.Host;

    /// <summary>The host to name in a connection string.</summary>
    public string Host { get; } = Directory.CreateTempSubdirectory("trading-postgres-").FullName;

    private static string? BinFolder { get; } =
        (Directory.Exists(DebianInstallPath) ? Directory.GetDirectories(DebianInstallPath).OrderDescending().Select(one => Path.Combine(one, "bin")) : [])
        .Concat((Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator))
        .FirstOrDefault(folder => File.Exists(Path.Combine(folder, "initdb")));

    private string Connection => $"Host={Host};Database={Superuser};Username={Superuser}";

    /// <summary>Returns a connection string for a new schema that no other test uses.</summary>
    public static string NewSchema()
    {
        var name = $"test_{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8))}";
        return $"{Shared.Value.Connection};Search Path={name};Application Name={name}";
    }

    /// <summary>
    /// Kills the server to simulate a crash, then starts it again. The server is shared by the whole process, so call
    /// this only if no other test is using it.
    /// </summary>
    public static void Restart() => Shared.Value.Crash();

    /// <summary>Kills this server, then starts it again.</summary>
    public void Crash() => _shell.StandardInput.WriteLine("again");

    /// <summary>Runs one statement as the superuser, and returns its first value.</summary>
    public object? Execute(string sql)
    {
        using var connection = new NpgsqlConnection(Connection + ";Pooling=false");
        connection.Open();
        using var command = new NpgsqlCommand(sql, connection);
        return command.ExecuteScalar();
    }

    /// <summary>Kills the server and deletes its data.</summary>
    public void Kill()
    {
        _shell.StandardInput.Close();
        _shell.WaitForExit();
    }

    public void Dispose()
    {
        Kill();
        _shell.Dispose();
    }

    public bool AcceptsConnections()
    {
        try
        {
            using var connection = new NpgsqlConnection(Connection + ";Pooling=false");
            connection.Open();
            return true;
        }
        catch (NpgsqlException)
        {
            return false;
        }
    }
}

/// <summary>Thrown instead of starting a server whose program is missing.</summary>
internal sealed class ServerNotInstalledException(string message) : Exception(message);
