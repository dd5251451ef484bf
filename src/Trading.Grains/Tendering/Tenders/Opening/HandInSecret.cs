using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// A bidder supplies the decryption secret that the custodians' key shares should have restored but did not. The bidder
/// saved a copy of that secret when encrypting its bid, and sends it in a signed statement (secret/1).
/// </summary>
/// <param name="Checks">The result of checking the supplied secret for each bid part. Set by the server.</param>
[Act("补交保管密钥", "Supplies the custodians' secret T from the bidder's seal record when their key shares have failed.")]
[Within(TenderPhase.Opening)]
[By(Role.Bidder), During(LotStage.CustodianRelease)]
public sealed record HandInSecret(
    LotId Lot, SignedText Statement, string Certificate, ImmutableArray<ReleaseCheck> Checks) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (act.Lot.BidInOpening(act.Actor.Party) is not { } bid)
        {
            return TenderRefusal.NoLiveBid;
        }

        if (act.Opening.SharesClosed is { } closed)
        {
            return TenderRefusal.WindowOver.With("window_ended", UtcText.Of(closed.At));
        }

        if (act.Opening.ReleaseOf(bid.Bidder).Secret is not null)
        {
            return TenderRefusal.AlreadyReleased;
        }

        if (!CustodySecretRemedyRules.HaveSharesFailed(act.Tender, act.Lot, bid))
        {
            return TenderRefusal.SharesNotFailed;
        }

        var read = SignedStatementVerifier.Read(act.Act, Statement, Certificate, SecretRecord.Parse);
        var refusal = read.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(
                ("tender", read.Record.Tender == act.Tender.Id.Value),
                ("lot", read.Record.Lot == act.Id.Value),
                ("bidder", read.Record.Bidder == bid.Bidder.Value),
                ("version", read.Record.Version == bid.Version),
                ("live-set", read.Record.LiveSet == Digest.OfUtf8(act.Lot.Closed!.LiveSet)),
                ("session", read.Record.Session == DecryptionWindowRules.SessionKey(act.Opening)))
            ?? (read.Record.Parts.Select(part => part.Part).SequenceEqual(act.Parts) ? null : TenderRefusal.PartialRelease)
            ?? (Checks.IsDefault || !read.Record.Parts.Select(part => part.Part).SequenceEqual(Checks.Select(check => check.Part))
                || read.Record.Parts.Zip(Checks).Any(pair => pair.Second.Cause is null && pair.Second.Sm3 != pair.First.SecretSm3)
                ? TenderRefusal.ChecksMissing
                : null)
            ?? (Checks.FirstOrDefault(check => check.Cause is not null) is { } wrong
                ? TenderRefusal.SecretWrong.With("part", wrong.Part)
                : null);
        return refusal is not null ? refusal
            : new SecretHandedIn(act.Id, bid.Bidder, Statement, Certificate, Checks) { At = act.At, By = act.Actor };
    }
}

/// <summary>
/// The bidder supplied, for every part of its bid, the decryption secret that the custodians' key shares failed to
/// recover. The bidder had saved that secret when encrypting the bid.
/// </summary>
[Title("补交保管密钥", "Custodians' key submitted by the bidder")]
[ReplayCheck("shares")]
public sealed record SecretHandedIn(
    LotId Lot, PartyId Bidder, SignedText Statement, string Certificate, ImmutableArray<ReleaseCheck> Checks) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InOpening(this, opening => opening.Of(Bidder, release => release with { Secret = this }));

    internal override TenderCommand ToCommand(IReplayContext replay) => new HandInSecret(Lot, Statement, Certificate, Checks);
}
