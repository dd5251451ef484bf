using System.Collections.Immutable;
using System.Formats.Tar;
using System.Globalization;
using System.IO.Compression;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Trading.Client;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Released;

/// <summary>
/// A fixture that runs the current server on a data directory from an earlier release, with a second centre added in
/// the settings. Users log in with their original keys.
/// </summary>
public abstract class ReleasedCentre : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("trading-released-");
    private readonly Dictionary<Digest, ClientIdentity> _people = [];
    private readonly Dictionary<Digest, string> _tokens = [];

    internal CentreHost Host { get; private set; } = null!;

    internal ImmutableArray<ReleasedRequest> Requests { get; private set; }

    /// <summary>
    /// The settings of the earlier release, read from settings.txt. Each row has a setting's name, its default and a
    /// non-default value with which the server is started.
    /// </summary>
    internal static string[][] Settings { get; } =
        [.. File.ReadLines(Path.Combine(AppContext.BaseDirectory, "vectors/released/settings.txt")).Select(line => line.Split(' '))];

    public async ValueTask InitializeAsync()
    {
        await Extract(Path.Combine(AppContext.BaseDirectory, "vectors/released"), _folder.FullName);
        Requests =
        [
            .. File.ReadLines(PathOf("requests.jsonl"))
                .Select(line => JsonSerializer.Deserialize<ReleasedRequest>(line, JsonSerializerOptions.Web)!),
        ];
        foreach (var pair in File.ReadAllText(PathOf("people.pem")).Split("-----END CERTIFICATE-----\n", StringSplitOptions.RemoveEmptyEntries))
        {
            var certificate = Certificate.FromPem($"{pair}-----END CERTIFICATE-----\n");
            _people.Add(certificate.Id, new ClientIdentity(KeyFile.Read(pair), certificate, PartyId.Create(pair.Split('\n')[0])));
        }

        Host = await CentreHost.StartFromData(
            PathOf("data"), DateTimeOffset.Parse(File.ReadAllText(PathOf("moment.txt")), CultureInfo.InvariantCulture),
            [.. Settings.Select(setting => $"--{setting[0]}={setting[2]}"), "--Centres:350181:Name=测试县公共资源交易中心"]);
        await Host.WaitUntilIdle();
    }

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    /// <summary>
    /// Replays a request recorded from an earlier release's client, as the user who originally sent it.
    /// </summary>
    internal async Task<HttpResponseMessage> Send(HttpClient http, ReleasedRequest recorded)
    {
        using var request = new HttpRequestMessage(new HttpMethod(recorded.Method), recorded.Path);
        if (recorded.Body is { } body)
        {
            request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        }

        if (recorded.Role is { } role)
        {
            request.Headers.Add("Trading-Role", role);
        }

        request.Headers.Accept.TryParseAdd(recorded.Accept ?? (recorded.Role is null ? null : "*/*"));
        request.Headers.UserAgent.TryParseAdd(recorded.UserAgent);
        if (recorded.Person is { } person)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", await TokenOf(Digest.Parse(person)));
        }

        return await http.SendAsync(request);
    }

    protected abstract Task Extract(string vectors, string target);

    private async Task<string> TokenOf(Digest person)
    {
        if (!_tokens.TryGetValue(person, out var token))
        {
            using var client = Host.Client();
            token = (await client.Login(_people[person])).Token!;
            _tokens.Add(person, token);
        }

        return token;
    }

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);
}

/// <summary>A centre on the data of the first release (commit 7b64f4f).</summary>
public sealed class FirstReleaseCentre : ReleasedCentre
{
    protected override Task Extract(string vectors, string target) =>
        ZipFile.ExtractToDirectoryAsync(Path.Combine(vectors, "centre.zip"), target);
}

public sealed class SecondReleaseCentre() : LaterReleaseCentre("e66d356");

public sealed class ThirdReleaseCentre() : LaterReleaseCentre("4ea24d56");

public sealed class FourthReleaseCentre() : LaterReleaseCentre("8d31a34b");

public sealed class FifthReleaseCentre() : LaterReleaseCentre("45856621");

/// <summary>
/// Base fixture for the releases after the first. Each release's test data is in a folder named after its commit.
/// </summary>
public abstract class LaterReleaseCentre(string commit) : ReleasedCentre
{
    protected override async Task Extract(string vectors, string target)
    {
        await using var tar = new BrotliStream(File.OpenRead(Path.Combine(vectors, commit, "centre.tar.br")), CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(tar, target, overwriteFiles: false);
    }
}

/// <summary>A recorded request and its response.</summary>
/// <param name="Form">One line per JSON path of the response, with its type.</param>
internal sealed record ReleasedRequest(
    string Method, string Path, string? Role, string? Person, string? Body, int Status, string? Type, string? Code, string Form,
    string? Accept, string? UserAgent);
