using System.Text.Json;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Platform.Api;

/// <summary>
/// Verifies the extra (step-up) signature with which a user confirms an irreversible command (sealing.md F). The user
/// must sign this command and a one-time challenge with the certificate used to log in. The checks follow the order of
/// <see cref="StepUpRefusal"/>. The signed statement is written to the journal before the command runs.
/// </summary>
internal sealed class StepUpSignatureVerifier(
    StepUpChallenges challenges, CentreOrigin origins, CentreKeys keys, IAccessHistory history, IJournal journal, TimeProvider time)
{
    public async Task Check(ApiRequestContext call, string commandName, StreamId stream, ActRequest<JsonElement> request)
    {
        // A retry needs no new signature: the grain returns the stored result, or refuses if the content differs.
        if (await journal.FindCommand(stream, request.CommandId, call.Aborted) is not null)
        {
            return;
        }

        var signed = request.StepUp ?? throw new RefusedException(StepUpRefusal.StepUpNeeded);
        var record = Read(signed.Statement);
        CheckText(call, commandName, request, record);
        CheckSignature(call, signed);
        if (!challenges.Use(record.Nonce, record.Certificate, record.Time, signed.Statement.Sm3()))
        {
            throw new RefusedException(StepUpRefusal.StepUpChallengeUnknown);
        }

        var entry = new AccessEvent.StepUpSigned(call.Actor.Role, commandName, signed.Statement, record.Tender, record.Lot)
        {
            At = time.GetUtcNow(),
            Party = call.Actor.Party,
            Certificate = call.Actor.Certificate,
            Address = call.Http.Connection.RemoteIpAddress?.ToString(),
        };
        await history.Record(entry, call.Aborted);
    }

    private static StepUpRecord Read(SignedText statement)
    {
        if (statement.Text is null || statement.Signatures is not { IsDefault: false, Length: 1 })
        {
            throw new RefusedException(StepUpRefusal.StepUpMalformed.With("cause", "expected a text under one signature"));
        }

        try
        {
            return StepUpRecord.Parse(statement.Text);
        }
        catch (RecordException e)
        {
            throw new RefusedException(StepUpRefusal.StepUpMalformed.With("cause", e.Message));
        }
    }

    private void CheckText(ApiRequestContext call, string commandName, ActRequest<JsonElement> request, StepUpRecord record)
    {
        var origin = origins.Of(call.Http.Request);
        if (record.Origin != origin)
        {
            throw new RefusedException(StepUpRefusal.StepUpOriginDiffers.With("expected", origin));
        }

        if (record.Certificate != call.Actor.Certificate)
        {
            throw new RefusedException(StepUpRefusal.StepUpCertificateDiffers);
        }

        if (FindDifferingField(call, commandName, request, record) is { } differs)
        {
            throw new RefusedException(StepUpRefusal.StepUpActDiffers.With("field", differs));
        }

        if (record.Content != ContentOf(request.Command))
        {
            throw new RefusedException(StepUpRefusal.StepUpContentDiffers);
        }
    }

    private static string? FindDifferingField(
        ApiRequestContext call, string commandName, ActRequest<JsonElement> request, StepUpRecord record)
    {
        if (record.Act != commandName)
        {
            return "act";
        }

        if (record.Tender != RouteValue(call, "tender"))
        {
            return "tender";
        }

        if (record.Party != RouteValue(call, "party"))
        {
            return "party";
        }

        if (record.Lot != LotOf(request.Command))
        {
            return "lot";
        }

        if (record.Command != request.CommandId.Value)
        {
            return "command";
        }

        return null;
    }

    /// <summary>Returns the command's digest; null if it has no canonical form, for example because of a lone surrogate.</summary>
    private static Digest? ContentOf(JsonElement command)
    {
        try
        {
            return Digest.Of(CanonicalJson.Write(command));
        }
        catch (CanonicalJsonException)
        {
            return null;
        }
    }

    private void CheckSignature(ApiRequestContext call, StepUp signed)
    {
        Certificate certificate;
        try
        {
            certificate = signed.Certificate.Length <= ApiLimits.CertificateCharacters
                ? Certificate.FromPem(signed.Certificate)
                : throw new FormatException("too long");
        }
        catch (FormatException e)
        {
            throw new RefusedException(StepUpRefusal.StepUpCertificateRefused.With("cause", e.Message));
        }

        if (certificate.Id != call.Actor.Certificate)
        {
            throw new RefusedException(StepUpRefusal.StepUpCertificateRefused.With("cause", "another certificate was sent along"));
        }

        // The certificate may have expired since the login.
        if (CertificateChain.Check(
            certificate, keys.Issuers, time.GetUtcNow(), CertificateUsage.Sign, keys.AllowTestOnly) is { } fault)
        {
            throw new RefusedException(StepUpRefusal.StepUpCertificateRefused.With("cause", fault));
        }

        if (signed.Statement.Check(certificate.PublicKey) is not null)
        {
            throw new RefusedException(StepUpRefusal.StepUpSignatureInvalid);
        }
    }

    private static string? RouteValue(ApiRequestContext call, string name) => call.Http.Request.RouteValues[name] as string;

    private static string? LotOf(JsonElement command) =>
        command.ValueKind == JsonValueKind.Object && command.TryGetProperty("lot", out var lot) ? lot.GetString() : null;
}
