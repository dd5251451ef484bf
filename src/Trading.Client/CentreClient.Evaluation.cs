using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>The evaluation room of a lot, as far as it is open to the caller.</summary>
    /// <exception cref="CentreRefusedException">NotFound for whoever has no business there.</exception>
    public Task<EvaluationView> Evaluation(TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        Send<EvaluationView>(HttpMethod.Get, $"api/tenders/{tender}/lots/{lot}/evaluation", null, cancellation);

    /// <summary>Purchaser or agency in government procurement: who of the opened bidders is qualified, and what the others lack.</summary>
    public Task<ActAnswer> CheckQualifications(
        TenderId tender, LotId lot, ImmutableArray<PartyId> qualified, ImmutableArray<ReviewFault> faults, CancellationToken cancellation = default)
    {
        var record = new QualificationRecord(tender.Value, lot.Value, [.. qualified.Select(one => one.Value)], faults, Now);
        return Execute(tender, new CheckQualifications(lot, Identity.Sign(record), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>Committee, tenderee or agency: what it saw of bidders' public credit, and about whom the centre asks its connector.</summary>
    public Task<ActAnswer> LookUpCredit(
        TenderId tender, LotId lot, ImmutableArray<SeenCredit>? seen, ImmutableArray<PartyId>? ask = null, CancellationToken cancellation = default) =>
        LookUpCredit(tender, new LookUpCreditRequest(lot, seen, ask), cancellation);

    /// <summary>The same, where what was seen is about the members of consortia too.</summary>
    public Task<ActAnswer> LookUpCredit(TenderId tender, LookUpCreditRequest look, CancellationToken cancellation = default) =>
        Act($"api/tenders/{tender}/acts/look_up_credit", look, null, cancellation);

    /// <summary>Host: names the committee; the two persons keep the halves of its session key.</summary>
    /// <param name="appointed">Why the experts are not those drawn; null where they are.</param>
    public Task<ActAnswer> FormCommittee(
        TenderId tender, LotId lot, ImmutableArray<CommitteeMember> members, Certificate attestation, Certificate supervisor,
        string? appointed = null, CommandId? id = null, CancellationToken cancellation = default) =>
        Act(
            $"api/tenders/{tender}/acts/form_committee",
            new FormCommitteeRequest(lot, members, attestation.ToPem(), supervisor.ToPem(), appointed), id, cancellation);

    /// <summary>Member: declares that it has no interest in this lot, or what it is.</summary>
    public Task<ActAnswer> DeclareInterest(
        TenderId tender, LotId lot, string? reason = null, CancellationToken cancellation = default)
    {
        var record = new RecusalRecord(tender.Value, lot.Value, Identity.Certificate.Id, reason is not null, reason, Now);
        return Execute(tender, new DeclareInterest(lot, Identity.Sign(record), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>Member: its review of all bids; what is not named conforms.</summary>
    public Task<ActAnswer> ReviewBids(
        TenderId tender, LotId lot, ImmutableArray<ReviewFault> faults, CancellationToken cancellation = default)
    {
        var record = new ReviewRecord(tender.Value, lot.Value, Identity.Certificate.Id, faults, Now);
        return Execute(tender, new ReviewBids(lot, Identity.Sign(record), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>Leader: asks a bidder in writing.</summary>
    /// <param name="time">How long it has for its answer.</param>
    /// <param name="aboutPrice">Whether it is to explain a low price.</param>
    /// <param name="confirmsPrice">Whether it is to confirm its corrected price.</param>
    public Task<ActAnswer> AskClarification(
        TenderId tender, LotId lot, PartyId bidder, string text, TimeSpan time, bool aboutPrice = false, bool confirmsPrice = false,
        CancellationToken cancellation = default) =>
        Execute(
            tender, new AskClarification(lot, bidder, text, Now + time, aboutPrice ? true : null, confirmsPrice ? true : null),
            cancellation: cancellation);

    /// <summary>Bidder: its signed answer to a question of the committee.</summary>
    /// <param name="accepted">The corrected price that it accepts; null where it was asked for none, or does not accept it.</param>
    /// <param name="files">What goes with it, uploaded before as restricted documents; null for nothing.</param>
    public Task<ActAnswer> AnswerClarification(
        TenderId tender, LotId lot, int number, ImmutableArray<string> paragraphs, Money? accepted = null, ImmutableArray<AttachedFile>? files = null,
        CancellationToken cancellation = default)
    {
        var record = new ClarificationRecord(tender.Value, lot.Value, Identity.Party.Value, number, paragraphs, Now, accepted?.Fen)
        {
            Files = files ?? [],
        };
        return Execute(tender, new AnswerClarification(lot, Identity.Sign(record), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>Committee and supervisor: a file that a bidder handed in with its answer; the look is recorded.</summary>
    public Task<Stream> AnswerFile(TenderId tender, LotId lot, Digest file, CancellationToken cancellation = default) =>
        Download($"api/tenders/{tender}/lots/{lot}/answer-files/{file}", cancellation);

    /// <summary>Member: closes its marks to the committee's session key, commits to them by digest, and hands them in.</summary>
    /// <exception cref="CentreNotTrustedException">The centre's key did not announce the session: nothing was sent.</exception>
    public async Task<ActAnswer> CommitSheet(
        TenderId tender, LotId lot, ImmutableArray<Mark> marks, CancellationToken cancellation = default)
    {
        var room = await Evaluation(tender, lot, cancellation);
        var session = await CheckSession(room.Session, room.SessionCertificate, tender, lot, cancellation);
        var text = new MarksRecord(tender.Value, lot.Value, Identity.Certificate.Id, marks, Now).ToText();
        var random = new byte[Digest.Size];
        _entropy(random);
        var salt = new Digest(random);
        var sheet = new SheetRecord(
            tender.Value, lot.Value, Identity.Certificate.Id, session.Id, SheetRecord.Commit(salt, text), Now);
        var envelope = Convert.ToBase64String(SessionEnvelope.Seal(SheetRecord.Message(salt, text), session, _entropy));
        return await Act(
            $"api/tenders/{tender}/acts/commit_sheet",
            new CommitSheetRequest(lot, Identity.Sign(sheet), Identity.Certificate.ToPem(), envelope), null, cancellation);
    }

    /// <summary>Member: signs the committee's report, or writes down in what it differs.</summary>
    public async Task<ActAnswer> SignReport(
        TenderId tender, LotId lot, ImmutableArray<string> dissent, CancellationToken cancellation = default)
    {
        var room = await Evaluation(tender, lot, cancellation);
        Expect(room.Report is { } report && report.ToDigest() == room.ReportSm3, "report");
        var record = new ReportRecord(
            tender.Value, lot.Value, Identity.Certificate.Id, room.ReportSm3!.Value, dissent, Now);
        return await Execute(tender, new SignReport(lot, Identity.Sign(record), Identity.Certificate.ToPem()), cancellation: cancellation);
    }
}
