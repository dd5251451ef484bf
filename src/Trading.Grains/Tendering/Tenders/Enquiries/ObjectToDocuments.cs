using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>Lodges a signed objection (objection/1) to the tender documents (对招标文件的异议, 实施条例 第二十二条).</summary>
[Act("对招标文件提出异议", "Objects in writing to the documents; the opening pauses.")]
[By(Role.Bidder)]
public sealed record ObjectToDocuments(SignedText Statement, string Certificate) : TenderCommand
{
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act) =>
        (EnquiryRules.CheckNotice(tender, act)
            ?? TenderTimeLimitCalculator.Refuse(
                TenderTimeLimitCalculator.DocumentObjectionTimeLimit(tender, act.ReceivedAt),
                TenderRefusal.ObjectionTooLate)) is { } refusal
            ? refusal
            : EnquiryRules.DecideObjection(tender, act, null, Statement, Certificate, null, ObjectionSubject.Documents);
}
