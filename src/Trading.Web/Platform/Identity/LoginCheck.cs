using System.Collections.Concurrent;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Web.Identity;

/// <summary>
/// Checks a login (sealing.md F): a login/1 text signed by an SM2 signing certificate. The nonce is used up by the first
/// attempt, whatever comes of it. The order of the checks is that of <see cref="LoginRefusal"/>.
/// </summary>
internal sealed class LoginCheck(
    LoginChallenges challenges, CentreKeys keys, CertificateHolders holders, FailedLogins failures, RenewedCertificates renewed, IRevocations revocations, TimeProvider time)
{
    public async Task<(Person Person, DateTimeOffset NotAfter)> Check(LoginRequest request, string origin, CancellationToken cancellation)
    {
        var login = Read(request.Text);
        TakeChallenge(login, origin);
        var certificate = CheckCertificate(request.Certificate);
        if (login.Certificate != certificate.Id)
        {
            throw new RefusedException(LoginRefusal.ChallengeDiffers.With("field", "certificate"));
        }

        // A certificate is no secret: whoever fails with somebody's must not keep its holder out.
        if (!certificate.PublicKey.Verify(System.Text.Encoding.UTF8.GetBytes(request.Text), request.Signature))
        {
            var isOver = failures.AreTooMany(certificate.Id);
            failures.Count(certificate.Id);
            throw new RefusedException(isOver ? LoginRefusal.TooManyFailedLogins : LoginRefusal.LoginSignatureInvalid);
        }

        var person = await holders.Find(certificate, request.Party, cancellation) ?? throw new RefusedException(
            await holders.IsRevoked(certificate, request.Party, cancellation)
                ? LoginRefusal.LoginCertificateRevoked
                : LoginRefusal.NotRegisteredHere);
        await renewed.Take(person, certificate, cancellation);
        revocations.Note(certificate);
        return (person, certificate.NotAfter);
    }

    /// <summary>Whose certificate was shown; null where it does not count here, or nobody registered it as its own.</summary>
    public async Task<Person?> Shown(LoginRequest request, CancellationToken cancellation)
    {
        try
        {
            var certificate = CheckCertificate(request.Certificate);
            return certificate.CreditCode is not null
                ? new Person(holders.PartyOf(certificate, request.Party)!.Value, certificate.Id)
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

    private void TakeChallenge(LoginRecord login, string origin)
    {
        var challenge = challenges.Take(login.Nonce) ?? throw new RefusedException(LoginRefusal.ChallengeUnknown);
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

/// <summary>Failed signatures by certificate in the last minute: a thief of a certificate cannot try for ever.</summary>
internal sealed class FailedLogins(TimeProvider time, int limit)
{
    // The certificates counted here passed the chain, so strangers cannot fill it; a full table forgets what is oldest.
    private const int Capacity = 4_096;
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(1);
    private readonly ConcurrentDictionary<Digest, (int Count, DateTimeOffset Since)> _failed = [];

    public bool AreTooMany(Digest certificate) =>
        _failed.TryGetValue(certificate, out var failed) && failed.Count >= limit && time.GetUtcNow() < failed.Since + Window;

    public void Count(Digest certificate)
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
