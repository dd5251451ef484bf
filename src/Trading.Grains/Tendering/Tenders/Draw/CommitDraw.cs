using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Draws;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

[Act("抽取承诺", "Commits to a secret for the draw of the coefficient, of a tie-break, or of invitees.")]
[Within(TenderPhase.Opening, TenderPhase.Award)]
[By(Role.Organisation, Role.Tenderee, Role.Agency, Role.Supervisor), During(LotStage.Registered, LotStage.Opened, LotStage.CandidatesPublished)]
public sealed record CommitDraw(LotId Lot, SignedText Statement, string Certificate, string EncryptionCertificate) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act) =>
        LotDrawRules.Of(act.Tender, act.Lot) is { } draw
        && draw.Voids.Length >= LotDrawRules.MaximumVoids
        && draw.Rounds.Commits.IsEmpty
        && act.Actor.Role != Role.Supervisor
            ? TenderRefusal.DrawNeedsAuthority
            : LotDrawRules.DecideStep(act, (round, currentDraw) => DrawRoundRules.Commit(
                round, new DrawRoundCommitment(Statement, Certificate, EncryptionCertificate),
                parties => RecordOf(act, currentDraw, parties)));

    /// <summary>
    /// Builds the statement that defines the random draw. A draw for the price coefficient picks one value. Every other
    /// draw puts all entries in a random order.
    /// </summary>
    private static DrawRecord RecordOf(LotCommandContext act, LotDraw draw, ImmutableArray<DrawParty> parties)
    {
        var pool = LotDrawRules.PoolOf(act.Lot, draw);
        return new DrawRecord(
            draw.IdOf(act.Tender.Id, act.Id), act.Tender.Id.Value, pool.Size, pool.Root, Take: draw is CoefficientDraw ? 1 : pool.Size, Reserve: 0, parties);
    }
}

[Title("抽取承诺（招标项目）", "Draw committed (tender)", InDossier = "抽取承诺")]
[ReplayCheck("draw-acts")]
public sealed record DrawCommitted(
    LotId Lot, int Party, SignedText Statement, string Certificate, string EncryptionCertificate) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InDraw(this);

    internal override TenderCommand ToCommand(IReplayContext replay) => new CommitDraw(Lot, Statement, Certificate, EncryptionCertificate);
}

/// <summary>All parties committed to their secrets, so the draw statement (draw/1) is final.</summary>
[Title("抽取记录锁定（招标项目）", "Draw record closed (tender)", InDossier = "抽取记录锁定")]
[ReplayCheck("draw-acts")]
public sealed record DrawRecordClosed(LotId Lot, string Record) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InDraw(this);
}
