using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Application.Tendering.Openings;

/// <summary>Encrypts a random value to a custodian. Only the envelope and the value's digest are kept.</summary>
internal sealed class AskCustodyTestHandler(IGrainFactory grains, Entropy entropy)
    : ICommandHandler<AskCustodyTestRequest, AskCustodyTest>
{
    public async Task<AskCustodyTest> Prepare(
        CommandContext context, AskCustodyTestRequest request, CancellationToken cancellation)
    {
        var tender = await grains.GetGrain<ITenderGrain>(context.Key).View();
        if (tender is not { Policy: { } text, PolicySm3: { } policy } || PolicyRecord.Parse(text).Custodians
            .FirstOrDefault(one => context.Actor.IsByItself(Notice.IdOf(one.SignCertificate))) is not { } custodian)
        {
            // The rules refuse a caller who is not a custodian.
            return new AskCustodyTest(null);
        }

        var value = entropy.NewDigest();
        var envelope = CustodyTest.Build(policy, custodian.Number, value, custodian.ReadEncryptCertificate());
        return new AskCustodyTest(new CustodyTestSealed(CustodyTest.Sm3Of(custodian.Number, value), Convert.ToBase64String(envelope)));
    }
}
