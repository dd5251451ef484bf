using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Specialties;
using Trading.Proofs.Certificates;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Client;

/// <summary>Client methods for expert pools and expert draws.</summary>
public sealed partial class CentreClient
{
    /// <summary>Executes a command of an expert pool.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(string pool, ExpertCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/experts/{pool}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>Pool manager: returns a page of experts. The access is logged.</summary>
    public Task<ExpertPage> ExpertPool(string pool, int page = 1, PoolList list = PoolList.All, CancellationToken cancellation = default) =>
        Send<ExpertPage>(HttpMethod.Post, $"api/experts/{pool}/searches", Json(new PoolSearch(Page: page, List: list)), cancellation);

    /// <summary>Returns the details of an invitation to an expert pool.</summary>
    /// <exception cref="CentreRefusedException">The invitation is unknown or no longer valid.</exception>
    public Task<InvitedExpert> Invitation(string code, CancellationToken cancellation = default) =>
        Send<InvitedExpert>(HttpMethod.Post, "api/experts/invitations", Json(new InvitationCodeRequest(code)), cancellation);

    /// <summary>
    /// Redeems an invitation code, which links the logged-in certificate to the invited expert's entry in the pool.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> BindExpert(string pool, string code, CancellationToken cancellation = default) =>
        PostCommand($"api/experts/{pool}/acts/bind_expert", new InvitationCodeRequest(code), null, cancellation);

    /// <summary>Sends a command that changes the specialty classification.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(SpecialtyCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/specialties/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>Lists the public views of the latest 500 draws, including void ones.</summary>
    public Task<ImmutableArray<DrawRoom>> Draws(CancellationToken cancellation = default) =>
        Send<ImmutableArray<DrawRoom>>(HttpMethod.Get, "api/draws", null, cancellation);

    /// <summary>Returns the public view of a draw.</summary>
    public Task<DrawRoom> Draw(DrawId draw, CancellationToken cancellation = default) =>
        Send<DrawRoom>(HttpMethod.Get, $"api/draws/{draw}", null, cancellation);

    /// <summary>Returns the caller's available actions in a draw.</summary>
    public Task<DrawActions> DrawActions(DrawId draw, CancellationToken cancellation = default) =>
        Send<DrawActions>(HttpMethod.Get, $"api/draws/{draw}/hand", null, cancellation);

    /// <summary>Opens a random draw of experts with the given conditions.</summary>
    public Task<ActAnswer> OpenDraw(DrawId draw, OpenDrawRequest terms, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/draws/{draw}/acts/open_draw", terms, id, cancellation);

    /// <summary>
    /// Sends an expert draw command as is. Commands that have a separate request type have their own methods.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(DrawId draw, DrawCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/draws/{draw}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>Supervisor: countersigns the draw's current conditions.</summary>
    public async Task<ActAnswer> CountersignDraw(DrawId draw, CancellationToken cancellation = default)
    {
        var terms = (await Draw(draw, cancellation)).Terms.ToDigest();
        return await Execute(draw, new CountersignDraw(terms, SignConsent(RecordSubject.Draw, draw.Value, terms)), cancellation: cancellation);
    }

    /// <summary>Supervisor: approves the pending request to appoint experts in place of drawn ones.</summary>
    /// <exception cref="CentreNotTrustedException">No appointment was requested; nothing was sent.</exception>
    public async Task<ActAnswer> AgreeToAppointment(DrawId draw, CancellationToken cancellation = default)
    {
        var asked = (await Draw(draw, cancellation)).Appointment ?? throw new CentreNotTrustedException("Nobody asked for an appointment in this draw.");
        var terms = DirectAppointmentTerms.Of(draw, asked).ToDigest();
        return await Execute(draw, new AgreeToAppointment(terms, SignConsent(RecordSubject.Draw, draw.Value, terms)), cancellation: cancellation);
    }

    /// <summary>Signs the caller's consent to the terms.</summary>
    private SignedTerms SignConsent(RecordSubject subject, string id, Digest terms) =>
        new(Identity.Sign(new TermsRecord(subject, id, terms, Now)), Identity.Certificate.ToPem());

    /// <summary>
    /// Performs round 1 of an expert draw: generates the caller's random secret and submits a commitment to it. Keep
    /// the returned secret for rounds 2 and 3.
    /// </summary>
    /// <param name="encryption">
    /// The caller's encryption certificate, with which the other parties encrypt the shares of their secrets for the
    /// caller.
    /// </param>
    /// <param name="others">
    /// The encryption certificates of the other parties in the draw, keyed by party number.
    /// </param>
    public async Task<DrawSecret> CommitToDraw(
        DrawId draw, Certificate encryption, IReadOnlyDictionary<int, Certificate> others, CancellationToken cancellation = default)
    {
        var (secret, commit) = NewDrawSecret(draw.Value, encryption, others);
        await Execute(draw, commit, cancellation: cancellation);
        return secret;
    }

    /// <summary>Generates the caller's secret for any kind of draw, and the command that commits to it.</summary>
    private (DrawSecret Secret, CommitSecret Commit) NewDrawSecret(string draw, Certificate encryption, IReadOnlyDictionary<int, Certificate> others)
    {
        var role = Role ?? throw new InvalidOperationException("Set Role to the role in which you take part in the draw.");
        var secret = DrawSecret.Make(draw, DrawParties.NumberOf(role), others, _entropy);
        return (secret, new CommitSecret(
            Identity.Sign(secret.Commit(DrawParties.DrawRoleOf(role), Now)), Identity.Certificate.ToPem(), encryption.ToPem()));
    }

    /// <summary>
    /// Decrypts and submits the caller's share of the key that protects the list of drawn experts. Called by a
    /// key-share holder.
    /// </summary>
    /// <exception cref="CentreNotTrustedException">The key cannot decrypt the share; nothing was sent.</exception>
    public async Task<ActAnswer> ReleaseNames(DrawId draw, ISm2PrivateKey key, CancellationToken cancellation = default) =>
        await Execute(draw, new ReleaseHalf(await DecryptKeyShare(draw, key, cancellation)), cancellation: cancellation);

    /// <summary>
    /// Releases the caller's key share, so that the server can recover the draw's sealed expert pool after a restart
    /// (the step <c>recover_pool</c>).
    /// </summary>
    /// <exception cref="CentreNotTrustedException">The key cannot decrypt a share; nothing was sent.</exception>
    public async Task<ActAnswer> RecoverPool(DrawId draw, ISm2PrivateKey key, CancellationToken cancellation = default) =>
        await PostCommand($"api/draws/{draw}/acts/recover_pool", new RecoverPoolRequest(await DecryptKeyShare(draw, key, cancellation)), null, cancellation);

    private async Task<string> DecryptKeyShare(DrawId draw, ISm2PrivateKey key, CancellationToken cancellation)
    {
        var actions = await DrawActions(draw, cancellation);
        var share = actions is { Header: { } header, Keeper: { } holderNumber } ? KeyShareSealedFile.DecryptKeyShare(header, holderNumber, key) : null;
        return Convert.ToBase64String(share ?? throw new CentreNotTrustedException("This key cannot decrypt a key share of the list."));
    }

    /// <summary>
    /// Returns the drawn experts who must be telephoned now, and the text to read to them. Requires the notifier role.
    /// </summary>
    public Task<DrawCalls> DrawCalls(DrawId draw, CancellationToken cancellation = default) =>
        Send<DrawCalls>(HttpMethod.Get, $"api/draws/{draw}/calls", null, cancellation);

    /// <summary>Decrypts the experts' phone numbers with the notifier's key.</summary>
    /// <exception cref="CentreNotTrustedException">
    /// Decryption failed, or the contacts belong to another draw.
    /// </exception>
    public static ExpertContacts OpenContacts(DrawCalls calls, ISm2PrivateKey key) =>
        SessionEnvelope.Open(Convert.FromBase64String(calls.Contacts), key) is { } json && ExpertContacts.Parse(json) is { } contacts
            && contacts.Draw == calls.Draw.Value
                ? contacts
                : throw new CentreNotTrustedException("This key does not open the contacts of the draw.");

    /// <summary>
    /// Returns the pending print job for a draw's confidential list of experts, or null if there is none. Called by the
    /// computer that prints the list.
    /// </summary>
    public async Task<LetterJob?> DrawLetter(DrawId draw, CancellationToken cancellation = default)
    {
        try
        {
            return await Send<LetterJob>(HttpMethod.Get, $"api/draws/{draw}/letter", null, cancellation);
        }
        catch (CentreRefusedException refused) when (refused.Problem.Status == 404)
        {
            return null;
        }
    }

    /// <summary>
    /// Sends the caller's key share for a draw's confidential list of experts, encrypted for the computer that prints
    /// the list. Called by a key-share holder.
    /// </summary>
    /// <param name="printer">The print station's encryption certificate.</param>
    /// <param name="reason">
    /// The reason for a reprint. Null for the first copy, or if the other key-share holder has already requested this
    /// copy.
    /// </param>
    /// <exception cref="CentreNotTrustedException">The key cannot decrypt the share; nothing was sent.</exception>
    public async Task<ActAnswer> SendToPrinter(
        DrawId draw,
        ISm2PrivateKey key,
        Certificate printer,
        string? reason = null,
        CancellationToken cancellation = default)
    {
        var actions = await DrawActions(draw, cancellation);
        var share = actions is { Letter: { } letter, Keeper: { } holderNumber } ? KeyShareSealedFile.DecryptKeyShare(letter, holderNumber, key) : null;
        return await Execute(draw, new SendToPrinter(
            printer.ToPem(),
            Convert.ToBase64String(SessionEnvelope.Seal(
                share ?? throw new CentreNotTrustedException("This key cannot decrypt a key share of the letter."),
                printer,
                _entropy)),
            reason),
            cancellation: cancellation);
    }

    /// <summary>
    /// Returns the drawn experts' names once the list has been decrypted. The access is logged with the given reason.
    /// </summary>
    public Task<DrawnNames> DrawnNames(DrawId draw, string reason, CancellationToken cancellation = default) =>
        Send<DrawnNames>(HttpMethod.Post, $"api/draws/{draw}/names", Json(new ViewNamesRequest(reason)), cancellation);

    /// <summary>Downloads the draw's public archive (draw-record/1).</summary>
    public Task<Stream> DrawRecord(DrawId draw, CancellationToken cancellation = default) =>
        Download($"api/draws/{draw}/record", cancellation);

    /// <summary>
    /// Supervisor or auditor: downloads the restricted archive, which includes the unsealed names. The access is logged
    /// with its reason.
    /// </summary>
    public Task<Stream> DrawRecord(DrawId draw, string reason, CancellationToken cancellation = default) =>
        Download($"api/draws/{draw}/restricted-record", cancellation, Json(new ViewNamesRequest(reason)));
}
