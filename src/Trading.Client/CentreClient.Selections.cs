using System.Collections.Immutable;
using System.Text;
using Trading.Client.Messages;
using Trading.Grains.Agencies;
using Trading.Grains.Rounds;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Client;

/// <summary>Client methods for agency pools and agency selections.</summary>
public sealed partial class CentreClient
{
    /// <summary>Sends a command to an agency pool, the register of a region's service agencies.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(string pool, AgencyCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/agencies/{pool}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>Lists all agencies in a region's pool, with their credit status, ratings and services.</summary>
    public Task<ImmutableArray<AgencyMember>> Agencies(string pool, CancellationToken cancellation = default) =>
        Send<ImmutableArray<AgencyMember>>(HttpMethod.Get, $"api/agencies/{pool}", null, cancellation);

    /// <summary>Lists the latest 500 agency selections.</summary>
    public Task<ImmutableArray<SelectionRoom>> Selections(CancellationToken cancellation = default) =>
        Send<ImmutableArray<SelectionRoom>>(HttpMethod.Get, "api/selections", null, cancellation);

    /// <summary>Returns the public view of an agency selection.</summary>
    public Task<SelectionRoom> Selection(SelectionId selection, CancellationToken cancellation = default) =>
        Send<SelectionRoom>(HttpMethod.Get, $"api/selections/{selection}", null, cancellation);

    /// <summary>Returns the caller's available actions in a selection.</summary>
    public Task<SelectionActions> SelectionActions(SelectionId selection, CancellationToken cancellation = default) =>
        Send<SelectionActions>(HttpMethod.Get, $"api/selections/{selection}/hand", null, cancellation);

    /// <summary>Key-share holder: approves and signs the selection's current terms.</summary>
    /// <param name="encryption">
    /// The caller's encryption certificate for sealed quotes; null if no quotes are required.
    /// </param>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public async Task<ActAnswer> ApproveSelection(SelectionId selection, Certificate? encryption, CancellationToken cancellation = default)
    {
        var terms = (await Selection(selection, cancellation)).Terms.ToDigest();
        return await Execute(
            selection,
            new SelectionCommand.ApproveSelection(
                terms, encryption?.ToPem(), SignConsent(RecordSubject.Selection, selection.Value, terms)),
            cancellation: cancellation);
    }

    /// <summary>
    /// Sends an agency selection command as is. Commands that have a separate request type have their own methods.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(SelectionId selection, SelectionCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/selections/{selection}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>Sends a party's commit-reveal command for a draw of agencies.</summary>
    public Task<ActAnswer> Execute(SelectionId selection, DrawCommand step, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/selections/{selection}/acts/{GrainJson.NameOf(step.GetType())}", step, id, cancellation);

    /// <summary>
    /// Performs round 1 of a random draw of agencies: generates the caller's random secret and submits a commitment to
    /// it. Keep the returned secret for rounds 2 and 3.
    /// </summary>
    /// <param name="encryption">
    /// The caller's encryption certificate, with which the other parties encrypt the shares of their secrets for the
    /// caller.
    /// </param>
    /// <param name="others">
    /// The encryption certificates of the other parties in the draw, keyed by party number.
    /// </param>
    public async Task<DrawSecret> CommitToSelection(
        SelectionId selection, Certificate encryption, IReadOnlyDictionary<int, Certificate> others, CancellationToken cancellation = default)
    {
        var (secret, commit) = NewDrawSecret((await Selection(selection, cancellation)).DrawNumber, encryption, others);
        await Execute(selection, commit, cancellation: cancellation);
        return secret;
    }

    /// <summary>Agency: enters a selection, with a sealed quote if the selection requires one.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> EnterSelection(SelectionId selection, EnterSelectionRequest entry, CancellationToken cancellation = default) =>
        PostCommand($"api/selections/{selection}/acts/enter_selection", entry, null, cancellation);

    /// <summary>
    /// Enters the calling agency in a selection with a signed, encrypted quote. The quote stays unreadable until both
    /// key-share holders release their shares.
    /// </summary>
    /// <param name="own">The caller's encryption certificate, for the sealed file's header.</param>
    public async Task<ActAnswer> EnterSelection(SelectionId selection, long priceFen, Certificate own, CancellationToken cancellation = default)
    {
        var view = await Selection(selection, cancellation);
        var quote = Identity.Sign(new QuoteRecord(selection.Value, view.Terms.ToDigest(), Identity.Party.Value, priceFen, Now));
        using var plain = new MemoryStream(Encoding.UTF8.GetBytes(quote.ToFile()));
        using var encrypted = new MemoryStream();
        await Sealer.SealAsync(
            SelectionKeyShareHolders.RequestOf(view, Identity.Party, own, Now.ToUnixTimeSeconds()),
            SealSecrets.Draw(_entropy), plain, encrypted, cancellation: cancellation);
        return await EnterSelection(
            selection, new EnterSelectionRequest(Identity.Certificate.ToPem(), Convert.ToBase64String(encrypted.ToArray())), cancellation);
    }

    /// <summary>
    /// Decrypts and submits the caller's key share for each sealed quote, so that the quotes can be opened. Called by a
    /// key-share holder.
    /// </summary>
    /// <exception cref="CentreNotTrustedException">The key cannot decrypt a share; nothing was sent.</exception>
    public async Task<ActAnswer> ReleaseQuotes(SelectionId selection, ISm2PrivateKey key, CancellationToken cancellation = default)
    {
        var role = Role ?? throw new InvalidOperationException("Set Role to the role in which you hold key shares of the quotes.");
        var holderNumber = SelectionKeyShareHolders.Roles.IndexOf(role) + 1;
        var shares = (await SelectionActions(selection, cancellation)).Headers.Select(header => KeyShareSealedFile.DecryptKeyShare(header, holderNumber, key)
            ?? throw new CentreNotTrustedException("This key cannot decrypt a key share of a quote.")).Select(Convert.ToBase64String);
        return await Execute(selection, new SelectionCommand.ReleaseQuotes([.. shares]), cancellation: cancellation);
    }

    /// <summary>Downloads the selection's archive (selection-record/1).</summary>
    public Task<Stream> SelectionRecord(SelectionId selection, CancellationToken cancellation = default) =>
        Download($"api/selections/{selection}/record", cancellation);
}
