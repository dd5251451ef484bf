using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Parties.Login;

/// <summary>
/// The certificate login page. The browser signs the login challenge, so the private key never leaves the user's
/// computer.
/// </summary>
internal sealed class LoginModel(CurrentUserAccessor visitors, UserDirectory people) : PageModel
{
    /// <summary>The URL to return to after login. It is ignored unless it is a local URL.</summary>
    [BindProperty(SupportsGet = true, Name = "back")]
    public string? Back { get; set; }

    /// <summary>
    /// The credit code of a predecessor company (承继) that the user wants to act for, using the successor company's
    /// certificate. Null for an ordinary login.
    /// </summary>
    [BindProperty(SupportsGet = true, Name = "party")]
    public string? Party { get; set; }

    /// <summary>Whether the user was redirected here because the session ended.</summary>
    [BindProperty(SupportsGet = true, Name = "ended")]
    public bool HasEnded { get; set; }

    /// <summary>Whether this tab was opened only to log in, while the original page waits in another.</summary>
    [BindProperty(SupportsGet = true, Name = "aside")]
    public bool IsAside { get; set; }

    /// <summary>The company named by <c>Party</c>, if another company has taken over from it; otherwise null.</summary>
    public PartyView? Former { get; private set; }

    public CurrentUser? Visitor { get; private set; }

    public string Next => Url.IsLocalUrl(Back) ? Back! : "/desk";

    /// <summary>The query string that passes the return URL on to the registration page.</summary>
    public QueryString Onward => Url.IsLocalUrl(Back) ? QueryString.Create("back", Back!) : QueryString.Empty;

    public async Task OnGetAsync()
    {
        Visitor = await visitors.Find();
        Former = CreditCode.IsValid(Party)
            && await people.View(new PartyId(Party!), HttpContext.RequestAborted) is { Successors: not null } former
            ? former
            : null;
    }

    /// <summary>
    /// Returns the key that the browser uses to encrypt the form input it saves for recovery. To get an earlier key
    /// back, the same user passes its wrapped (encrypted) form in <c>slip</c>. Without <c>slip</c>, a new key is
    /// generated.
    /// </summary>
    public IActionResult OnGetTypingKey(string? slip, bool lasting, [FromServices] IDataProtectionProvider protection) =>
        AuthenticatedUser.Of(User) is { } person
        && (slip is null
            ? FormRecoveryKey.New(protection, person, lasting)
            : FormRecoveryKey.Of(protection, person, slip)) is { } key
            ? new JsonResult(key) : NotFound();

    /// <summary>
    /// Returns the session's <see cref="Session.UnlockKey"/>, with which the browser keeps the user's private keys
    /// unlocked between pages. Returns an empty string if the settings forbid this for the user's role.
    /// </summary>
    public async Task<IActionResult> OnGetUnlockKeyAsync([FromServices] SessionLimits limits)
    {
        Response.Headers.CacheControl = "no-store";
        var isDisabled = await visitors.Find() is { } visitor
            && ((!limits.KeepCustodiansUnlocked && visitor.Is(Role.Custodian)) || (!limits.KeepExpertsUnlocked && visitor.Is(Role.Expert)));
        return HttpContext.Features.Get<Session>() is { Way: IdentitySetup.CookieScheme } session
            ? new JsonResult(isDisabled ? "" : Convert.ToBase64String(session.UnlockKey.Span)) : NotFound();
    }

    /// <summary>Returns whether the user can bid, in which case the browser derives a key for seal records from the passphrase.</summary>
    public async Task<IActionResult> OnGetMayBidAsync()
    {
        Response.Headers.CacheControl = "no-store";
        return await visitors.Find() is { } visitor ? new JsonResult(visitor.Is(Role.Bidder)) : NotFound();
    }

    /// <summary>
    /// Returns the company, tender and lot names that the page's script shows in the summary of a statement to sign.
    /// </summary>
    /// <param name="parties">Credit codes, separated by commas.</param>
    public async Task<IActionResult> OnGetNamesAsync(string? tender, string? parties, [FromServices] IGrainFactory grains)
    {
        var codes = parties?.Split(',') ?? [];
        return AuthenticatedUser.Of(User) is null ? NotFound()
            : codes.Length > StatementDisplayNames.MaximumParties ? BadRequest($"At most {StatementDisplayNames.MaximumParties} parties.")
            : new JsonResult(await StatementDisplayNames.Find(grains, people, tender, codes, HttpContext.RequestAborted));
    }
}
