using System.Buffers.Binary;
using System.Text;

namespace Trading.Cli.Letters;

/// <summary>The subset of Internet Printing Protocol messages (RFC 8010) that a printout needs.</summary>
internal static class IppMessage
{
    public const string Pdf = "application/pdf";

    public const short PrintJob = 0x0002, CancelJob = 0x0008, JobAttributes = 0x0009, PrinterAttributes = 0x000B;

    private const byte OperationGroup = 1, JobGroup = 2, End = 3, Integer = 0x21, Enumeration =
        0x23, Resolution = 0x32, Keyword = 0x44, Name = 0x42, Address = 0x45, Charset = 0x47, Language = 0x48, Media = 0x49;

    /// <param name="printer">The printer's URI: ipp://….</param>
    /// <param name="job">The job id, if the operation concerns a job.</param>
    /// <param name="document">A PDF or PWG Raster to print; null for none.</param>
    public static byte[] Write(short operation, string printer, int? job = null, byte[]? document = null)
    {
        using var message = new MemoryStream();
        message.Write([2, 0]);
        WriteInt16(message, operation);
        message.Write([0, 0, 0, 1, OperationGroup]);
        WriteAttribute(message, Charset, "attributes-charset", "utf-8");
        WriteAttribute(message, Language, "attributes-natural-language", "zh-cn");
        WriteAttribute(message, Address, "printer-uri", printer);
        if (job is { } number)
        {
            WriteAttribute(message, Integer, "job-id", number);
        }

        WriteAttribute(message, Name, "requesting-user-name", "trading");
        if (document is not null)
        {
            // Use a neutral job name, because anyone can see the queue.
            WriteAttribute(message, Name, "job-name", "letter");
            WriteAttribute(message, Media, "document-format", document.AsSpan().StartsWith(PwgRaster.Magic) ? PwgRaster.MediaType : Pdf);
            message.WriteByte(JobGroup);
            WriteAttribute(message, Integer, "copies", 1);
            WriteAttribute(message, Keyword, "sides", "one-sided");
            WriteAttribute(message, Keyword, "media", "iso_a4_210x297mm");
        }

        message.WriteByte(End);
        message.Write(document ?? []);
        return message.ToArray();
    }

    /// <summary>Returns the status and the attributes by name, with numbers as text.</summary>
    /// <exception cref="FormatException">The input is not a valid IPP message.</exception>
    public static (int Status, ILookup<string, string> Attributes) Read(ReadOnlySpan<byte> message)
    {
        var found = new List<(string Name, string Value)>();
        try
        {
            var status = BinaryPrimitives.ReadInt16BigEndian(message[2..]);
            var name = "";
            for (var rest = message[8..]; rest[0] != End;)
            {
                var tag = rest[0];
                rest = rest[1..];
                if (tag < 0x10)
                {
                    continue;
                }

                var given = ReadField(ref rest);
                name = given.Length > 0 ? Encoding.UTF8.GetString(given) : name;
                var value = ReadField(ref rest);

                // A resolution counts as a number if it is in dots per inch and equal in both directions.
                var isNumber = tag is Integer or Enumeration || (tag == Resolution && value[8] == 3 && value[..4].SequenceEqual(value[4..8]));
                found.Add((name, isNumber ? $"{BinaryPrimitives.ReadInt32BigEndian(value)}" : Encoding.UTF8.GetString(value)));
            }

            return (status, found.ToLookup(one => one.Name, one => one.Value));
        }
        catch (Exception e) when (e is ArgumentOutOfRangeException or IndexOutOfRangeException)
        {
            throw new FormatException("the printer's response is not a valid IPP message", e);
        }
    }

    private static ReadOnlySpan<byte> ReadField(ref ReadOnlySpan<byte> rest)
    {
        var length = BinaryPrimitives.ReadUInt16BigEndian(rest);
        var taken = rest.Slice(2, length);
        rest = rest[(2 + length)..];
        return taken;
    }

    private static void WriteAttribute(Stream message, byte tag, string name, string value) =>
        WriteAttribute(message, tag, name, Encoding.UTF8.GetBytes(value));

    private static void WriteAttribute(Stream message, byte tag, string name, int value)
    {
        var bytes = new byte[4];
        BinaryPrimitives.WriteInt32BigEndian(bytes, value);
        WriteAttribute(message, tag, name, bytes);
    }

    private static void WriteAttribute(Stream message, byte tag, string name, byte[] value)
    {
        message.WriteByte(tag);
        WriteInt16(message, (short)name.Length);
        message.Write(Encoding.ASCII.GetBytes(name));
        WriteInt16(message, (short)value.Length);
        message.Write(value);
    }

    private static void WriteInt16(Stream message, short value)
    {
        Span<byte> bytes = stackalloc byte[2];
        BinaryPrimitives.WriteInt16BigEndian(bytes, value);
        message.Write(bytes);
    }
}
