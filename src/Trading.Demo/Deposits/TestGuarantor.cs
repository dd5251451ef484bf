using System.Text;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Demo.Deposits;

/// <summary>
/// A simulated guarantor (测试出函机构) for the demo and tests. It needs no connection to the centre, because bidders include the letter in their bid.
/// </summary>
internal sealed class TestGuarantor(string name, ISm2PrivateKey key, Certificate certificate, TimeProvider clock)
{
    private int _issued;

    /// <param name="beneficiary">The tenderee.</param>
    /// <param name="change">
    /// Modifies the guarantee letter before it is signed, so that a caller can create an invalid letter.
    /// </param>
    /// <returns>The file that goes into the bid.</returns>
    public byte[] Issue(
        TenderId tender,
        LotId lot,
        PartyId beneficiary,
        PartyId applicant,
        Money amount,
        DateOnly lastDay,
        Func<GuaranteeRecord, GuaranteeRecord>? change = null)
    {
        var now = clock.GetUtcNow();
        now = now.AddTicks(-(now.Ticks % TimeSpan.TicksPerMillisecond));
        var letter = new GuaranteeRecord(
            $"BH-{++_issued:0000}", tender.Value, lot.Value, beneficiary.Value, applicant.Value,
            certificate.CreditCode ?? "", name, GuarantorKind.Bank, amount.Fen,
            GuaranteePayable.OnDemand, now, Trading.Grains.Law.BeijingDay.EndOf(lastDay).ToUniversalTime(), null, now);
        letter = change?.Invoke(letter) ?? letter;
        return Encoding.UTF8.GetBytes(new GuaranteeLetter(letter, letter.SignWith(key), certificate).ToFile());
    }
}
