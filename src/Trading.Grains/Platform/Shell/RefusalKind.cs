namespace Trading.Grains.Shell;

/// <summary>What a refusal means for the caller. Each value is the kind's HTTP status.</summary>
public enum RefusalKind
{
    /// <summary>The request cannot be read.</summary>
    BadRequest = 400,

    /// <summary>The login is missing, expired or refused.</summary>
    Unauthenticated = 401,

    /// <summary>This user or role may not do it.</summary>
    Forbidden = 403,

    /// <summary>The item does not exist, or the caller may not know of it.</summary>
    NotFound = 404,

    /// <summary>The current state does not allow it.</summary>
    Conflict = 409,

    /// <summary>The item is no longer valid.</summary>
    Gone = 410,

    /// <summary>The content exceeds a size limit.</summary>
    TooLarge = 413,

    /// <summary>The body has the wrong media type.</summary>
    UnsupportedMediaType = 415,

    /// <summary>The content is invalid and must be corrected.</summary>
    Invalid = 422,

    /// <summary>A final command needs a fresh signature.</summary>
    NeedsSignature = 428,

    /// <summary>The caller has sent too many requests.</summary>
    Throttled = 429,

    /// <summary>The server failed.</summary>
    Failed = 500,

    /// <summary>An outside system failed.</summary>
    UpstreamFailed = 502,

    /// <summary>The server cannot serve the request for now.</summary>
    Unavailable = 503,
}
