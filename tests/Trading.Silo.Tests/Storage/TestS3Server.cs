using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Amazon.Runtime;
using Amazon.S3;

namespace Trading.Silo.Tests.Storage;

/// <summary>
/// A private S3-compatible server (MinIO from PATH) on loopback, with a temporary folder. It starts with the first test that needs it and
/// stops when this process ends, even by a crash.
/// </summary>
internal sealed class TestS3Server
{
    private const string User = "trading-tests";
    private const string Secret = "secret-of-tests-alone";

    /// <summary>The script stops the server when its standard input closes, which happens when this process ends.</summary>
    private const string Script =
        """
        "$1" server "$2/data" --address "127.0.0.1:$3" >"$2/log" 2>&1 &
        read -r word
        kill $!
        wait $!
        rm -rf "$2"
        """;

    private static readonly TimeSpan StartupTimeout = TimeSpan.FromMinutes(2);
    private static readonly Lazy<TestS3Server> Shared = new(() => new TestS3Server(Path.GetTempPath()));

    private readonly string _folder;
    private readonly Process _shell;

    /// <summary>Starts a server whose folder is on the given disk.</summary>
    public TestS3Server(string disk)
    {
        _folder = Directory.CreateDirectory(Path.Combine(disk, $"trading-objects-{Guid.NewGuid():N}")).FullName;
        var program = Program ?? throw new ServerNotInstalledException("MinIO is not installed (conda-forge: minio-server).");
        Port = FreePort();
        _shell = Process.Start(new ProcessStartInfo("sh", ["-c", Script, "sh", program, _folder, $"{Port}"])
        {
            RedirectStandardInput = true,
            Environment = { ["MINIO_ROOT_USER"] = User, ["MINIO_ROOT_PASSWORD"] = Secret, ["MINIO_UPDATE"] = "off", ["MINIO_BROWSER"] = "off", ["HOME"] = _folder },
        })!;
        CredentialsFile = Path.Combine(_folder, "access");
        File.WriteAllText(CredentialsFile, $"{User}\n{Secret}\n");
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(CredentialsFile, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }

        for (var started = Stopwatch.GetTimestamp(); !AcceptsConnections();)
        {
            if (_shell.WaitForExit(TimeSpan.FromMilliseconds(50)) || Stopwatch.GetElapsedTime(started) > StartupTimeout)
            {
                throw new InvalidOperationException($"The object store did not start: see {_folder}/log");
            }
        }
    }

    /// <summary>The shared server, started on first use.</summary>
    public static TestS3Server Instance => Shared.Value;

    public int Port { get; }

    /// <summary>The path of the file that holds the server's access key and secret.</summary>
    public string CredentialsFile { get; }

    private static string? Program { get; } = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Select(folder => Path.Combine(folder, "minio")).FirstOrDefault(File.Exists);

    /// <summary>Creates a client for direct access, independent of the code under test.</summary>
    public AmazonS3Client CreateClient() => new(
        new BasicAWSCredentials(User, Secret),
        new AmazonS3Config
        {
            ServiceURL = $"http://127.0.0.1:{Port}", ForcePathStyle = true, AuthenticationRegion = "us-east-1", DefaultConfigurationMode = DefaultConfigurationMode.Standard,
        });

    /// <summary>Stops the server and deletes its data.</summary>
    public void Stop()
    {
        _shell.StandardInput.Close();
        _shell.WaitForExit();
    }

    private bool AcceptsConnections()
    {
        try
        {
            using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            socket.Connect(IPAddress.Loopback, Port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}

/// <summary>A TCP proxy to the object server that a test can cut off.</summary>
internal sealed class InterruptibleS3Proxy : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly List<Socket> _open = [];
    private bool _isClosed;

    public InterruptibleS3Proxy()
    {
        _listener.Start();
        _ = AcceptConnections();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>Drops all open connections. While the proxy is closed, it also drops new ones.</summary>
    public void SetClosed(bool isClosed)
    {
        lock (_open)
        {
            _isClosed = isClosed;
            _open.ForEach(socket => socket.Dispose());
            _open.Clear();
        }
    }

    public void Dispose()
    {
        SetClosed(isClosed: true);
        _listener.Dispose();
    }

    private async Task AcceptConnections()
    {
        try
        {
            while (true)
            {
                var node = await _listener.AcceptSocketAsync();
                var server = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                await server.ConnectAsync(IPAddress.Loopback, TestS3Server.Instance.Port);
                lock (_open)
                {
                    _open.AddRange([node, server]);
                }

                if (_isClosed)
                {
                    SetClosed(isClosed: true);
                }

                _ = Forward(node, server);
                _ = Forward(server, node);
            }
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // Stop accepting connections: the listener was closed at the end of the test.
        }
    }

    private static async Task Forward(Socket from, Socket to)
    {
        using (from)
        using (to)
        {
            try
            {
                await using var stream = new NetworkStream(from);
                await using var other = new NetworkStream(to);
                await stream.CopyToAsync(other);
            }
            catch (Exception e) when (e is IOException or SocketException or ObjectDisposedException)
            {
                // One side has closed, so close the other too.
            }
        }
    }
}
