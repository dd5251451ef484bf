using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Text;

namespace Trading.Proofs.Certificates;

/// <summary>
/// Converts key and certificate files to PEM. Accepts DER, and PEM that an editor saved in another text encoding. PKCS
/// #7 and PKCS #12 files are rejected with a message that gives the openssl command to unpack them.
/// </summary>
public static class KeyText
{
    private const byte Sequence = 0x30;

    /// <summary>Returns the file as PEM. Text in no recognized format is returned unchanged.</summary>
    /// <param name="file">The whole file.</param>
    /// <param name="name">The file name, for the command in the error message.</param>
    /// <exception cref="FormatException">The file is a PKCS #7 or PKCS #12 container.</exception>
    public static string Read(ReadOnlySpan<byte> file, string name)
    {
        var text = Decode(file);
        var der = text.Contains("-----BEGIN ", StringComparison.Ordinal) ? file.ToArray() : Binary(file.ToArray());
        if (der is [Sequence, ..] && LabelOf(der, name) is { } label)
        {
            return PemEncoding.WriteString(label, der) + "\n";
        }

        return text.Contains("-----BEGIN PKCS7-----", StringComparison.Ordinal)
            ? throw ContainerError("PKCS #7", $"pkcs7 -print_certs -in \"{name}\"", name)
            : text;
    }

    /// <summary>Decodes a file of base64, with or without PEM lines around it. Any other file is returned unchanged.</summary>
    /// <param name="unframe">Removes a vendor's framing from the text.</param>
    internal static byte[] Binary(byte[] file, Func<string, string>? unframe = null)
    {
        var text = Decode(file).Trim();
        text = unframe?.Invoke(text) ?? text;
        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text, bytes, out var length) ? bytes[..length] : PemText.Blocks(text).FirstOrDefault().Bytes ?? file;
    }

    /// <summary>
    /// Decodes the file as UTF-16 if it has that byte order mark, and otherwise as Latin-1, because notes outside the
    /// PEM blocks may be in any encoding.
    /// </summary>
    private static string Decode(ReadOnlySpan<byte> file) => file switch
    {
        [0xFF, 0xFE, .. var rest] => Encoding.Unicode.GetString(rest),
        [0xFE, 0xFF, .. var rest] => Encoding.BigEndianUnicode.GetString(rest),
        [0xEF, 0xBB, 0xBF, .. var rest] => Encoding.Latin1.GetString(rest),
        _ => Encoding.Latin1.GetString(file),
    };

    /// <summary>Infers the PEM label from the first ASN.1 values; null if the file is not ASN.1.</summary>
    private static string? LabelOf(byte[] der, string name)
    {
        try
        {
            var reader = new AsnReader(der, AsnEncodingRules.BER);
            var values = reader.ReadSequence();
            reader.ThrowIfNotEmpty();
            if (values.PeekTag() == Asn1Tag.ObjectIdentifier)
            {
                throw ContainerError("PKCS #7", $"pkcs7 -print_certs -inform DER -in \"{name}\"", name);
            }

            if (values.PeekTag() != Asn1Tag.Integer)
            {
                values.ReadEncodedValue();
                return values.PeekTag() == Asn1Tag.PrimitiveOctetString ? "ENCRYPTED PRIVATE KEY" : "CERTIFICATE";
            }

            return values.ReadInteger() == 3 ? throw ContainerError("PKCS #12", $"pkcs12 -in \"{name}\"", name)
                : values.PeekTag() == Asn1Tag.PrimitiveOctetString ? "EC PRIVATE KEY" : "PRIVATE KEY";
        }
        catch (AsnContentException)
        {
            return null;
        }
    }

    private static FormatException ContainerError(string kind, string command, string name) =>
        new($"It is a {kind} file. Take out what is in it, and use the new file: openssl {command} -out \"{Path.GetFileNameWithoutExtension(name)}.pem\"");
}
