using System.Text;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;

namespace Trading.Silo.Evaluations;

/// <summary>The digests of places under the key of what is kept at rest, which never leaves the node.</summary>
internal sealed class SeatMask(IAtRestKey key) : ISeatMask
{
    public Digest Of(TenderId tender, LotId lot, Actor member, string text) =>
        key.Blind(Encoding.UTF8.GetBytes($"seat\n{tender}\n{lot}\n{member.Party}\n{text}"));
}
