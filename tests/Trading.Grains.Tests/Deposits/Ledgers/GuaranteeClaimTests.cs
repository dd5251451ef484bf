using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Ledgers.LedgerFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Ledgers.Ledger, Trading.Grains.Ledgers.LedgerCommand, Trading.Grains.Ledgers.LedgerEvent, Trading.Grains.Ledgers.LedgerRules>;

namespace Trading.Grains.Tests.Ledgers;

/// <summary>
/// Tests bid guarantees after the bid opening: claims, the guarantor's answers to claims, extension and revocation.
/// </summary>
public sealed class GuaranteeClaimTests
{
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);

    private static readonly FoundGuarantee Letter = new(A, Digest.OfUtf8("letter"), "BH-1", "测试银行", GuarantorKind.Bank, RequiredDeposit, Deadline.AddDays(90), null, null);

    private static readonly LedgerPaper Evidence = new("索赔函.pdf", Digest.OfUtf8("claim"));

    private static readonly ClaimGuarantee Claim = new(A, "bid_revoked", "截止后撤销投标", RequiredDeposit, new BankAccount("测试招标人", "33000011"), [Evidence]) { Facts = Revoked };

    /// <summary>
    /// The ledger of a lot whose bidders gave guarantees instead of paying deposits. Bidder A's guarantee is valid, and
    /// bidder B's amount is too low.
    /// </summary>
    private static readonly Story WithGuarantees = Open.When(By(Actor.Platform, new NoteGuarantees([Letter, Letter with { Bidder = B, File = Digest.OfUtf8("short"), Fault = GuaranteeFault.AmountShort }])));

    [Fact]
    public void A_claim_needs_a_legal_ground_and_evidence_and_must_precede_expiry()
    {
        WithGuarantees.AssertRefused(By(FirstOfficer, Claim), LedgerRefusal.LedgerRoleOther);
        WithGuarantees.AssertRefused(By(Tenderee, Claim with { Party = B }), LedgerRefusal.GuaranteeUnknown);
        WithGuarantees.AssertRefused(By(Tenderee, Claim with { Ground = "we_need_it" }), LedgerRefusal.ForfeitureGroundUnknown);
        WithGuarantees.AssertRefused(By(Tenderee, Claim with { Papers = [] }), LedgerRefusal.LedgerPapersMissing);
        WithGuarantees.AssertRefused(By(Tenderee, Claim with { PayTo = new BankAccount("测试招标人", "33") }), LedgerRefusal.AccountMalformed);
        WithGuarantees.AssertRefused(By(Tenderee, Claim with { Amount = RequiredDeposit + new Money(1) }), LedgerRefusal.ClaimTooHigh);
        WithGuarantees.AssertRefused(By(Tenderee, Claim, Letter.Until), LedgerRefusal.GuaranteeOver);
        var claimed = WithGuarantees.When(By(Tenderee, Claim, Letter.Until!.Value.AddTicks(-1)));
        Assert.Equal(("BH-1", "招标投标法实施条例 第三十五条"), (claimed.State.Claims[0].Letter, claimed.State.Claims[0].Article));
        claimed.AssertRefused(By(Tenderee, Claim), LedgerRefusal.GuaranteeClaimedAlready);
    }

    [Fact]
    public void A_guarantee_can_be_claimed_again_after_a_refusal_but_not_after_payment()
    {
        var (claimed, day) = (WithGuarantees.When(By(Tenderee, Claim)), BeijingDay.Of(Deadline));
        var answer = new AnswerClaim(1, RequiredDeposit, day, "银行回单 1 号", [Evidence]);
        claimed.AssertRefused(By(Tenderee, answer with { Number = 2 }), LedgerRefusal.ClaimUnknown);
        claimed.AssertRefused(By(Tenderee, answer with { Paid = RequiredDeposit + new Money(1) }), LedgerRefusal.ClaimTooHigh);
        claimed.AssertRefused(By(Tenderee, answer with { Day = day.AddDays(1) }), LedgerRefusal.AnswerDayImpossible);
        claimed.AssertRefused(By(Tenderee, answer with { Day = day.AddDays(-1) }), LedgerRefusal.AnswerDayImpossible);
        var paid = claimed.When(By(Tenderee, answer));
        paid.AssertRefused(By(Tenderee, answer), LedgerRefusal.ClaimUnknown);
        paid.AssertRefused(By(Tenderee, Claim), LedgerRefusal.GuaranteeClaimedAlready);
        var refused = claimed.When(By(Tenderee, answer with { Paid = Money.Zero, Reason = "单据不符" }));
        Assert.Equal(2, refused.When(By(Tenderee, Claim)).State.Claims.Length);
    }

    [Fact]
    public void A_colleague_can_undo_the_revocation_of_a_guarantee()
    {
        var revoked = WithGuarantees.When(By(FirstOfficer, new RevokeGuarantee(A, "出函机构来函", [Evidence])));
        Assert.True(DepositValidityRules.Of(revoked.State, A).IsUnconfirmed);
        var undone = revoked.When(By(SecondOfficer, new CheckEntry(1, IsConfirmed: false)));
        Assert.Equal(WithGuarantees.State.GuaranteeOf(A), undone.State.GuaranteeOf(A));
    }

    [Fact]
    public void A_revoked_guarantee_neither_counts_as_a_deposit_nor_can_be_claimed()
    {
        var revoke = new RevokeGuarantee(A, "出函机构来函：该保函不是本行开立", [Evidence]);
        WithGuarantees.AssertRefused(By(Tenderee, revoke), LedgerRefusal.LedgerRoleOther);
        WithGuarantees.AssertRefused(By(FirstOfficer, revoke with { Papers = [] }), LedgerRefusal.LedgerPapersMissing);
        Assert.Equal(DepositState.Valid, WithGuarantees.StateOf(A));
        var revoked = WithGuarantees.When(By(FirstOfficer, revoke));
        Assert.Equal((DepositState.GuaranteeWrong, GuaranteeFault.Revoked), (revoked.StateOf(A), revoked.State.GuaranteeOf(A)!.Fault));
        revoked.AssertRefused(By(FirstOfficer, revoke), LedgerRefusal.GuaranteeUnknown);
        revoked.AssertRefused(By(Tenderee, Claim), LedgerRefusal.GuaranteeUnknown);
    }

    [Fact]
    public void A_valid_extension_replaces_the_bidders_guarantee()
    {
        var (bidder, longer) = (TestParticipants.Bidders[0].As(Role.Bidder), Letter with { File = Digest.OfUtf8("longer"), Number = "BH-2", Until = Letter.Until!.Value.AddDays(60) });
        WithGuarantees.AssertRefused(By(bidder, new ExtendGuarantee(longer.File, Letter)), LedgerRefusal.GuaranteeNotTaken);
        WithGuarantees.AssertRefused(By(bidder, new ExtendGuarantee(longer.File, longer with { Fault = GuaranteeFault.AmountShort })), LedgerRefusal.GuaranteeNotTaken);
        WithGuarantees.AssertRefused(By(TestParticipants.Bidders[1].As(Role.Bidder), new ExtendGuarantee(longer.File, longer)), LedgerRefusal.GuaranteeUnknown);
        var extended = WithGuarantees.When(By(bidder, new ExtendGuarantee(longer.File, longer)));
        Assert.Equal("BH-2", extended.State.GuaranteeOf(A)!.Number);
        extended.When(By(Tenderee, Claim, Letter.Until));
    }

    /// <summary>Runs each guarantee command once, for the golden files.</summary>
    internal static Story RunGuaranteeCommands(Story scenario)
    {
        var longer = Letter with { File = Digest.OfUtf8("longer"), Until = Letter.Until!.Value.AddDays(60) };
        return scenario.When(By(Actor.Platform, new NoteGuarantees([Letter]))).When(By(Tenderee, Claim)).When(By(Tenderee, new AnswerClaim(1, RequiredDeposit, BeijingDay.Of(Deadline), "银行回单 1 号", [Evidence])))
            .When(By(TestParticipants.Bidders[0].As(Role.Bidder), new ExtendGuarantee(longer.File, longer))).When(By(FirstOfficer, new RevokeGuarantee(A, "出函机构来函撤销", [Evidence])));
    }
}
