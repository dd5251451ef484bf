using Microsoft.Extensions.Options;

namespace Trading.Web.Platform.Components;

/// <summary>
/// Adds security headers to every response: only bundled scripts and styles, nothing inline, no framing and no referrer. Workers need
/// <c>blob:</c> URLs, because they run from bytes whose integrity the page has verified (docs/decisions/0007); their WebAssembly comes from
/// the same bytes. Pages may connect only to this centre and the configured USB key middleware.
/// </summary>
internal sealed class SecurityHeaders(RequestDelegate next, IOptions<PagesOptions> options)
{
    private readonly string policy = PolicyFor(options.Value.UsbKeyAddresses);

    /// <summary>
    /// Returns the content security policy. If addresses of the USB key middleware are given, pages may also connect to
    /// them.
    /// </summary>
    public static string PolicyFor(string? middleware) =>
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src blob:; style-src 'self'; img-src 'self' data:; "
        + $"connect-src 'self'{(middleware is null ? "" : $" {middleware}")}; "
        + "form-action 'self'; base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    public Task InvokeAsync(HttpContext context)
    {
        var headers = context.Response.Headers;
        headers.ContentSecurityPolicy = policy;
        headers.XContentTypeOptions = "nosniff";
        headers.XFrameOptions = "DENY";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        headers["Permissions-Policy"] = "camera=(), geolocation=(), microphone=(), payment=(), usb=()";
        return next(context);
    }

    /// <summary>
    /// Lets the page request the camera and microphone. The page of a committee member's evaluation seat needs this
    /// permission.
    /// </summary>
    public static void AllowCamera(HttpResponse response) =>
        response.Headers["Permissions-Policy"] = "camera=(self), geolocation=(), microphone=(self), payment=(), usb=()";

    /// <summary>Lets this page frame the document viewer or its sandbox.</summary>
    public static void AllowFrames(HttpResponse response) =>
        response.Headers.ContentSecurityPolicy = $"{response.Headers.ContentSecurityPolicy}; frame-src 'self'";

    /// <summary>
    /// Sets the content security policy for the page that holds the document viewer's controls. Only pages of the same
    /// origin may embed that page in a frame.
    /// </summary>
    public static void AllowDocuments(HttpResponse response)
    {
        response.Headers.XFrameOptions = "SAMEORIGIN";
        response.Headers.ContentSecurityPolicy =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; connect-src 'self'; frame-src 'self'; "
            + "form-action 'none'; base-uri 'none'; frame-ancestors 'self'; require-trusted-types-for 'script'";
    }

    /// <summary>
    /// Sets the content security policy of the sandboxed frame that parses files. Its origin is opaque even if it is
    /// opened directly, and it loads pictures and fonts only from memory. A second policy in the frame's HTML allows
    /// only its own script, by hash.
    /// </summary>
    public static void Sandbox(HttpResponse response)
    {
        response.Headers.XFrameOptions = "SAMEORIGIN";
        response.Headers.ContentSecurityPolicy =
            "sandbox allow-scripts; default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; worker-src blob:; "
            + "style-src 'unsafe-inline'; img-src blob: data:; font-src data:; form-action 'none'; base-uri 'none'; frame-ancestors 'self'";
    }

    /// <summary>Lets this page play the media that its script has decrypted into a <c>blob:</c> URL.</summary>
    public static void AllowMediaPlayback(HttpResponse response) =>
        response.Headers.ContentSecurityPolicy = $"{response.Headers.ContentSecurityPolicy}; media-src blob:";
}
