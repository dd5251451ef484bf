using System.Text;
using Microsoft.Extensions.Logging;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Openings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tendering.Openings;

namespace Trading.Silo.Tendering.Evaluations;

/// <summary>
/// Validates and reveals a committee's sealed score sheets. Their scores are revealed together or not at all.
/// </summary>
internal sealed class ScoreSheetService(
    OpeningOptions options,
    SessionKeyStore keyStore,
    IGrainFactory grains,
    ICommandSequencer sequencer,
    SubscriptionRuntime runtime,
    ILogger<ScoreSheetService> log)
    : SessionKeyServiceBase(keyStore, "Evaluation", runtime.Jobs.Track("score-sheets", log), options), IScoreSheetService
{
    public async ValueTask<SheetCheck> Check(
        TenderId tender, LotId lot, Actor member, string envelope, CancellationToken cancellation = default) =>
        await DecryptOwnSheet(tender, lot, member, envelope) is var (opened, sheet, form) && ScoreReasons.AreValid(opened, sheet)
            ? new SheetCheck(SheetRecord.Commit(opened.Salt, opened.Text), form.ErrorOf(member: 0, sheet))
            : new SheetCheck(null, null);

    public async ValueTask<SheetCheck> CheckCorrection(TenderId tender, LotId lot, Actor member, string envelope) =>
        await DecryptOwnSheet(tender, lot, member, envelope) is var (opened, _, form) ? CorrectionOf(opened).CheckAgainst(form) : new SheetCheck(null, null);

    /// <summary>
    /// Decrypts a score sheet submitted by a committee member. Returns null if the sheet is malformed, belongs to
    /// another member or is not expected. The domain rules then decide which refusal to return.
    /// </summary>
    private async Task<(RevealedSheet Opened, MarksRecord Sheet, ScoreSheetSchema Form)?> DecryptOwnSheet(
        TenderId tender, LotId lot, Actor member, string envelope)
    {
        var dossier = await Dossier(tender, lot) ?? throw new OpeningRefusedException(OpeningRefusal.NoSession);
        var key = Sessions.Find(tender, lot)?.Key ?? throw new OpeningRefusedException(OpeningRefusal.SessionClosed);
        return Decrypt(member: 0, envelope, key) is { } opened && TryParseScores(opened.Text) is { } sheet && FormOf(dossier, member) is { } form
            && sheet.Tender == tender.Value && sheet.Lot == lot.Value && sheet.Member == member.Certificate ? (opened, sheet, form) : null;
    }

    private static OpenedScoreCorrection CorrectionOf(RevealedSheet opened) => new(opened.Salt, opened.Text, opened.Reasons ?? "");

    private static ScoreSheetSchema? FormOf(ScoreSheetServiceInput dossier, Actor member) =>
        dossier.Members.Zip(dossier.Forms).Where(one => member.Is(one.First.Certificate)).Select(one => one.Second).FirstOrDefault();

    public void CheckProgress(TenderId tender, LotId lot) => RunInBackground(() => RetryUntilSuccess(tender, lot, () => Reveal(tender, lot)));

    protected override async Task<OpeningSession?> FindRecordedSession(TenderId tender, LotId lot) => (await Dossier(tender, lot))?.Session;

    private async Task Reveal(TenderId tender, LotId lot)
    {
        if (await Dossier(tender, lot) is not { } dossier || Sessions.Find(tender, lot) is not { Key: { } key } state)
        {
            return;
        }

        if (dossier.Stage == EvaluationStage.Completed)
        {
            state.DestroyKey();
            return;
        }

        if (dossier.Stage != EvaluationStage.Scoring || dossier.Closed.Length < dossier.Awaited)
        {
            return;
        }

        // Decryption should not fail, because each score sheet was validated on receipt. The domain rules then compare
        // each sheet with its recorded hash commitment.
        var sheets = dossier.Closed.Select(encrypted => Decrypt(encrypted, key));
        using var ticket = sequencer.IssueTicket(StreamId.Of(TenderGrain.Kind, tender.Value).Value);
        await grains.GetGrain<ITenderGrain>(tender.Value).Send(
            ticket, CommandId.Create($"reveal-{Digest.OfUtf8(string.Concat(dossier.Closed.Select(encrypted => encrypted.Envelope)))}"[..56]), Actor.Platform,
            new RevealSheets(lot, [.. sheets]));
    }

    private static RevealedSheet Decrypt(EncryptedScoreSheet encrypted, ISm2PrivateKey key)
    {
        RevealedSheet Opened(string envelope) =>
            Decrypt(encrypted.Member, envelope, key) ?? throw new InvalidDataException($"The sheet of member {encrypted.Member} does not open.");

        return Opened(encrypted.Envelope) with
        {
            Corrections = encrypted.Corrections.IsEmpty ? null : [.. encrypted.Corrections.Select(Opened).Select(CorrectionOf)],
        };
    }

    /// <summary>
    /// Decrypts a score sheet. The plaintext is a salt followed by the scores in marks/1 format, and optionally a zero
    /// byte and the reasons for the scores.
    /// </summary>
    private static RevealedSheet? Decrypt(int member, string envelope, ISm2PrivateKey key)
    {
        var bytes = new byte[envelope.Length];
        if (!Convert.TryFromBase64String(envelope, bytes, out var length)
            || SessionEnvelope.Open(bytes.AsSpan(0, length), key) is not { Length: > Digest.Size } message)
        {
            return null;
        }

        var texts = Encoding.UTF8.GetString(message.AsSpan(Digest.Size)).Split('\0', 2);
        return new RevealedSheet(member, new Digest(message.AsSpan(0, Digest.Size)), texts[0]) { Reasons = texts.ElementAtOrDefault(1) };
    }

    private static MarksRecord? TryParseScores(string text)
    {
        try
        {
            return MarksRecord.Parse(text);
        }
        catch (RecordException)
        {
            return null;
        }
    }

    private Task<ScoreSheetServiceInput?> Dossier(TenderId tender, LotId lot) =>
        grains.GetGrain<ITenderGrain>(tender.Value).EvaluationDossier(lot);
}
