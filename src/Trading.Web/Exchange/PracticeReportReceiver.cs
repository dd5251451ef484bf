using Trading.Grains.National;
using Trading.Proofs.Primitives;

namespace Trading.Web.Exchange;

/// <summary>
/// A mock public service platform (练习接收端) for trying out data reporting. It accepts trading-exchange/1 messages,
/// validates them against the national data standard and stores them in a folder. It exists only if the test CA is
/// enabled.
/// </summary>
internal sealed class PracticeReportReceiver(string folder)
{
    private readonly Lock _gate = new();
    private ExchangeReceiverState? _state;

    /// <summary>The stored files, one per message key and version.</summary>
    public IReadOnlyList<string> Files =>
        Directory.Exists(folder)
            ? [.. Directory.EnumerateFiles(folder).Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal)]
            : [];

    /// <summary>Validates and stores a reported message.</summary>
    /// <exception cref="FormatException">The content is not a valid message.</exception>
    public HubAnswer Receive(byte[] content, bool isJson)
    {
        var message = ReceivedMessage.Read(content, isJson);
        lock (_gate)
        {
            var before = _state ??= ReadAll();
            (_state, var answer) = before.Receive(message, Digest.Of(content));
            if (_state != before)
            {
                // The message key is untrusted input, so the file name contains the key's digest instead of the key.
                Directory.CreateDirectory(folder);
                File.WriteAllBytes(
                    Path.Combine(
                        folder,
                        $"{message.Set}-{Digest.OfUtf8(message.Key).ToString()[..16]}-{message.Version}.{(isJson ? "json" : "xml")}"),
                    content);
            }

            return answer;
        }
    }

    private ExchangeReceiverState ReadAll()
    {
        Directory.CreateDirectory(folder);
        var rows = Directory.EnumerateFiles(folder)
            .Select(File.ReadAllBytes)
            .Select(content => (Message: ReceivedMessage.Read(content, content[0] == '{'), Content: Digest.Of(content)))
            .GroupBy(one => one.Message.Key).Select(of => of.MaxBy(one => one.Message.Version));
        return new ExchangeReceiverState
        {
            Rows = new ExchangeReceiverState().Rows
                .AddRange(rows.Select(one => KeyValuePair.Create(one.Message.Key, (one.Message.Version, one.Content))))
        };
    }
}
