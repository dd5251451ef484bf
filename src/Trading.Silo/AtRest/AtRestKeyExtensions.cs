namespace Trading.Silo.AtRest;

internal static class AtRestKeyExtensions
{
    /// <summary>
    /// Whether the ciphertext is intact and was encrypted with this key and context. A resumed key rotation uses this
    /// to skip rows that it has already re-encrypted.
    /// </summary>
    public static bool CanDecrypt(this IAtRestKey key, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> context)
    {
        try
        {
            _ = key.Decrypt(ciphertext, context);
            return true;
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }
}
