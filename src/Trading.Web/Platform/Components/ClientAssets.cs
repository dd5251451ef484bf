using System.Collections.Frozen;
using System.Text.Json;
using Microsoft.Net.Http.Headers;
using Trading.Assets;
using Trading.Proofs.Primitives;

namespace Trading.Web.Platform.Components;

/// <summary>
/// A bundled client file. Its URL contains a digest of its content, and its HTML tag gets the subresource integrity
/// value.
/// </summary>
public sealed record ClientAsset(string File, string Type, string Integrity)
{
    public string Path => $"/dist/{File}";

    /// <summary>
    /// The URL for loading the file as a web worker, with its integrity hash as the fragment. The page's script checks
    /// the file against that hash before it starts the worker.
    /// </summary>
    public string Worker => $"{Path}#{Integrity}";
}

/// <summary>The browser scripts, styles and pages that the build bundles.</summary>
public sealed class ClientAssets
{
    private const string OfflineName = "trading-seal-";

    private readonly Lazy<BundledModuleInfo[]> modules;
    private readonly FrozenDictionary<string, ClientAsset> byName;
    private readonly FrozenDictionary<string, Lazy<EmbeddedAsset>> byFile;

    private ClientAssets(Dictionary<string, ClientAsset> manifest)
    {
        modules = new Lazy<BundledModuleInfo[]>(() => [.. ModulesOf(manifest)]);
        byName = manifest.ToFrozenDictionary(StringComparer.Ordinal);
        byFile = manifest.Values.ToFrozenDictionary(
            a => a.File,
            a => new Lazy<EmbeddedAsset>(() => new(a.Type, ClientBundle.Read(a.File), ClientBundle.Read($"{a.File}.br"))),
            StringComparer.Ordinal);
    }

    /// <summary>The embedded bundle, shared by all hosts in the process. Each file is loaded on first use.</summary>
    public static ClientAssets Shipped { get; } = Load();

    public ClientAsset this[string name] => byName[name];

    /// <summary>The name, size and SM3 digest of every shipped script and page, so that anyone can verify what the browser received.</summary>
    public IEnumerable<BundledModuleInfo> Modules => modules.Value;

    /// <summary>
    /// The standalone HTML page for encrypting a bid offline. Its name is the file name of the download.
    /// </summary>
    public BundledModuleInfo Offline => modules.Value.Single(module => module.Name.StartsWith(OfflineName, StringComparison.Ordinal));

    public EmbeddedAsset? Find(string file) => byFile.GetValueOrDefault(file)?.Value;

    /// <summary>Registers the embedded bundle. A development server reads its folder for each request instead.</summary>
    internal static void Register(IServiceCollection services)
    {
        if (ClientBundle.IsEmbedded)
        {
            services.AddSingleton(Shipped);
        }
        else
        {
            services.AddScoped(_ => Load());
        }
    }

    private static ClientAssets Load()
    {
        var manifest = ClientBundle.Read("manifest.json");
        return new(JsonSerializer.Deserialize<Dictionary<string, ClientAsset>>(manifest, JsonSerializerOptions.Web)
            ?? throw new InvalidOperationException("The client bundle's manifest is empty."));
    }

    private IEnumerable<BundledModuleInfo> ModulesOf(Dictionary<string, ClientAsset> manifest) =>
        from entry in manifest
        where entry.Value.Type is "text/javascript" or "text/html"
        orderby entry.Key
        let bytes = byFile[entry.Value.File].Value.Plain
        select new BundledModuleInfo(entry.Key, entry.Value, bytes.Length, Digest.Of(bytes));
}

/// <summary>The name, size and SM3 digest of a bundled script or page, as listed on the /check page.</summary>
public sealed record BundledModuleInfo(string Name, ClientAsset Asset, int Size, Digest Sm3);

/// <summary>The media type and content of a bundled file, both uncompressed and Brotli-compressed.</summary>
public sealed record EmbeddedAsset(string Type, byte[] Plain, byte[] Brotli);

internal static class ClientAssetRoutes
{
    /// <summary>The font of the bid page's forms. It is too large for the bundle, and ships for official documents.</summary>
    public const string FormFont = "NotoSerifSC_400Regular.ttf";

    /// <summary>
    /// Serves the bundled client files. Browsers may cache them for a year, because a file's name changes whenever its
    /// content does.
    /// </summary>
    public static void MapClientAssets(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/dist/{file}", (string file, HttpContext context, ClientAssets assets) =>
        {
            if (file == FormFont)
            {
                context.Response.Headers.CacheControl = "public, max-age=2592000";
                return Results.File(Path.Combine(AppContext.BaseDirectory, "fonts", FormFont), "font/ttf");
            }

            if (assets.Find(file) is not { } asset)
            {
                return Results.NotFound();
            }

            if (file == assets["viewer-frame.html"].File)
            {
                SecurityHeaders.Sandbox(context.Response);
            }
            else if (asset.Type == "text/html")
            {
                // Serve both offline pages only as downloads, because each is meant to run from a local file and has
                // its own content security policy.
                context.Response.Headers.ContentDisposition = "attachment";
            }

            var headers = context.Response.GetTypedHeaders();
            headers.CacheControl = new CacheControlHeaderValue { Public = true, MaxAge = TimeSpan.FromDays(365) };
            headers.CacheControl.Extensions.Add(new NameValueHeaderValue("immutable"));
            context.Response.Headers.Vary = HeaderNames.AcceptEncoding;
            if (!context.Request.GetTypedHeaders().AcceptEncoding.Any(e => e.Value == "br" && e.Quality != 0))
            {
                return Results.Bytes(asset.Plain, asset.Type);
            }

            context.Response.Headers.ContentEncoding = "br";
            return Results.Bytes(asset.Brotli, asset.Type);
        }).ExcludeFromDescription();
}
