using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Application.Platform;

internal static class RandomValues
{
    public static Digest NewDigest(this Entropy entropy)
    {
        var bytes = new byte[Digest.Size];
        entropy(bytes);
        return new Digest(bytes);
    }

    public static CommandId NewCommandId(this Entropy entropy) => new(entropy.NewDigest().ToString()[..32]);
}
