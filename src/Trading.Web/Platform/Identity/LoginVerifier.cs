using System.Collections.Concurrent;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Web.Platform.Identity;

/// <summary>
/// Verifies a login (sealing.md F): a login/1 text signed with an SM2 signing certificate. The first attempt consumes the nonce, even if it
/// fails. The checks follow the order of <see cref="LoginRefusal"/>.
/// </summary>
internal sealed class LoginVerifier(
    LoginChallenges challenges,
    CentreKeys keys,
    CertificateHolderLookup holders,
    FailedLoginCounter failures,
    CertificateRenewalService renewals,
    ICertificateRevocations revocations,
    TimeProvider time)
{
    public async Task<(AuthenticatedUser Person, DateTimeOffset NotAfter)> Check(LoginRequest request, string origin, CancellationToken cancellation)
    {
        var login = Read(request.Text);
        ConsumeChallenge(login, origin);
        var certificate = CheckCertificate(request.Certificate);
        if (login.Certificate != certificate.Id)
        {
            throw new RefusedException(LoginRefusal.ChallengeDiffers.With("field", "certificate"));
        }

        // Apply the failed-login limit only to invalid signatures. Certificates are public, so anyone could otherwise
        // lock the holder out with failed attempts.
        if (!certificate.PublicKey.Verify(System.Text.Encoding.UTF8.GetBytes(request.Text), request.Signature))
        {
            var isOverLimit = failures.AreTooMany(certificate.Id);
            failures.RecordFailure(certificate.Id);
            throw new RefusedException(isOverLimit ? LoginRefusal.TooManyFailedLogins : LoginRefusal.LoginSignatureInvalid);
        }

        var person = await holders.Find(certificate, request.Party, cancellation) ?? throw new RefusedException(
            await holders.IsRevoked(certificate, request.Party, cancellation)
                ? LoginRefusal.LoginCertificateRevoked
                : LoginRefusal.NotRegisteredHere);
        await renewals.RegisterIfRenewed(person, certificate, cancellation);
        revocations.RecordUse(certificate);
        return (person, certificate.NotAfter);
    }

    /// <summary>
    /// Returns the holder of the certificate in a login request; null if the centre does not accept the certificate or
    /// the holder is unknown.
    /// </summary>
    public async Task<AuthenticatedUser?> FindCertificateHolder(LoginRequest request, CancellationToken cancellation)
    {
        try
        {
            var certificate = CheckCertificate(request.Certificate);
            return certificate.CreditCode is not null
                ? new AuthenticatedUser(holders.PartyOf(certificate, request.Party)!.Value, certificate.Id)
                : await holders.Find(certificate, request.Party, cancellation);
        }
        catch (RefusedException)
        {
            return null;
        }
    }

    private static LoginRecord Read(string text)
    {
        try
        {
            return LoginRecord.Parse(text);
        }
        catch (RecordException e)
        {
            throw new RefusedException(LoginRefusal.LoginMalformed.With("cause", e.Message));
        }
    }

    private void ConsumeChallenge(LoginRecord login, string origin)
    {
        var challenge = challenges.Consume(login.Nonce) ?? throw new RefusedException(LoginRefusal.ChallengeUnknown);
        if (login.Origin != challenge.Origin || challenge.Origin != origin)
        {
            throw new RefusedException(LoginRefusal.OriginDiffers.With("expected", origin));
        }

        if (login.Time != challenge.IssuedAt)
        {
            throw new RefusedException(LoginRefusal.ChallengeDiffers.With("field", "time"));
        }
    }

    private Certificate CheckCertificate(string pem)
    {
        Certificate certificate;
        try
        {
            certificate = pem.Length <= ApiLimits.CertificateCharacters
                ? Certificate.FromPem(pem)
                : throw new FormatException("too long");
        }
        catch (FormatException e)
        {
            throw new RefusedException(LoginRefusal.LoginCertificateMalformed.With("cause", e.Message));
        }

        var fault = CertificateChain.Check(
            certificate, keys.Issuers, time.GetUtcNow(), CertificateUsage.Sign, keys.AllowTestOnly);
        return fault switch
        {
            null when revocations.Now.Of(certificate) is { } revoked => throw new RefusedException(
                LoginRefusal.LoginCertificateRevokedByIssuer.With("revoked", revoked.At.ToString("O", System.Globalization.CultureInfo.InvariantCulture))),
            null => certificate,
            CertificateFault.Expired => throw new RefusedException(LoginRefusal.LoginCertificateExpired),
            CertificateFault.NotYetValid => throw new RefusedException(LoginRefusal.LoginCertificateNotYetValid),
            _ => throw new RefusedException(LoginRefusal.LoginCertificateRefused.With("cause", fault)),
        };
    }
}

/// <summary>Counts invalid login signatures per certificate in one-minute windows.</summary>
internal sealed class FailedLoginCounter(TimeProvider time, int limit)
{
    // The maximum number of certificates tracked; the oldest is evicted beyond it. Only certificates with a valid chain
    // are counted, so outsiders cannot fill the table.
    private const int Capacity = 4_096;
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<Digest, (int Count, DateTimeOffset Since)> _failed = [];

    public bool AreTooMany(Digest certificate) =>
        _failed.TryGetValue(certificate, out var failed) && failed.Count >= limit && time.GetUtcNow() < failed.Since + Window;

    public void RecordFailure(Digest certificate)
    {
        var now = time.GetUtcNow();
        if (_failed.Count >= Capacity)
        {
            _failed.TryRemove(_failed.MinBy(pair => pair.Value.Since).Key, out _);
        }

        _failed.AddOrUpdate(
            certificate, (1, now), (_, old) => now < old.Since + Window ? (old.Count + 1, old.Since) : (1, now));
    }
}
