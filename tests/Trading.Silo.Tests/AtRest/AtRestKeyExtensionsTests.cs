using System.Security.Cryptography;
using Trading.Silo.AtRest;

namespace Trading.Silo.Tests.AtRest;

public sealed class AtRestKeyExtensionsTests
{
    [Fact]
    public void A_row_can_be_decrypted_only_with_its_own_key_and_context()
    {
        var key = NewKey();
        var ciphertext = key.Encrypt("content"u8, "row 1"u8);

        Assert.True(key.CanDecrypt(ciphertext, "row 1"u8));
        Assert.False(key.CanDecrypt(ciphertext, "row 2"u8));
        Assert.False(NewKey().CanDecrypt(ciphertext, "row 1"u8));
    }

    private static SoftwareAtRestKey NewKey() => new(RandomNumberGenerator.GetBytes(SoftwareAtRestKey.KeySize));
}
