using System.Security.Cryptography;
using Trading.Proofs.Primitives;

namespace Trading.Web.Identity;

/// <summary>One session that was begun and not ended.</summary>
/// <param name="Id">The digest of its secret name.</param>
/// <param name="Certificate">Whose it is.</param>
/// <param name="Way"><c>cookie</c> or <c>token</c>.</param>
/// <param name="Since">When it began.</param>
/// <param name="Until">When it ends at the latest.</param>
/// <param name="Address">Where the login came from, as far as it is known.</param>
/// <param name="LastAct">When its person last did something; null where that is not known since the last start.</param>
internal sealed record Session(
    Digest Id, Digest Certificate, string Way, DateTimeOffset Since, DateTimeOffset Until, string? Address, DateTimeOffset? LastAct)
{
    /// <summary>
    /// The key under which the browser keeps its key file unlocked. It is never stored, so the browser's copy cannot be
    /// decrypted after the session or a restart.
    /// </summary>
    public ReadOnlyMemory<byte> UnlockKey { get; } = RandomNumberGenerator.GetBytes(32);

    /// <summary>When it ends if its person does nothing more.</summary>
    public DateTimeOffset EndsAt(SessionLimits options) =>
        Way == IdentitySetup.CookieScheme && (LastAct ?? Since) + options.Idle < Until ? (LastAct ?? Since) + options.Idle : Until;
}

/// <summary>A session as its person sees it.</summary>
/// <param name="Id">The name by which it is ended.</param>
/// <param name="Way"><c>cookie</c> for a browser, <c>token</c> for a tool.</param>
/// <param name="Since">When it began.</param>
/// <param name="LastAct">When something was last done in it; null where that is not known.</param>
/// <param name="Address">Where the login came from; null where that is not known.</param>
/// <param name="IsThis">Whether it is the one in which this is asked.</param>
internal sealed record SessionView(Digest Id, string Way, DateTimeOffset Since, DateTimeOffset? LastAct, string? Address, bool IsThis);

/// <summary>How the session stands in which this is asked.</summary>
/// <param name="Now">The centre's clock.</param>
/// <param name="EndsAt">When it ends if nothing is done.</param>
/// <param name="Until">When it ends whatever is done.</param>
internal sealed record SessionState(DateTimeOffset Now, DateTimeOffset EndsAt, DateTimeOffset Until);
