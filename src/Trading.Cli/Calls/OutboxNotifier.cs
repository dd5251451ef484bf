using System.Text;
using Trading.Cli.Files;

namespace Trading.Cli.Calls;

/// <summary>
/// Writes each call to an expert as a file in a local folder, where a person or program adds an answer file. Both files
/// are deleted once the server has the answer, because the call file contains a phone number.
/// </summary>
internal sealed class OutboxNotifier(CliEnvironment host, string folder) : IExpertNotifier
{
    public async Task<CallAnswer?> PlaceOrPollCall(ExpertCall call, CancellationToken cancellation)
    {
        var (message, answer) = FilesOf(call.Id);
        if (!File.Exists(message))
        {
            await using var file = AtomicOutputFile.Create(host, message, replaces: false, isSecret: true);
            await file.Stream.WriteAsync(ExpertCallJson.Write(call), cancellation);
            await file.CommitAsync(cancellation);
            return null;
        }

        return !File.Exists(answer) ? null : await InputFileReader.ReadAsync(
            answer,
            "a valid reply file for a call to an expert",
            text => ExpertCallJson.Read(Encoding.UTF8.GetBytes(text)),
            cancellation);
    }

    public bool Contains(string id) => File.Exists(FilesOf(id).Message);

    public void MarkUndelivered(string id) => File.Create(MarkerOf(id)).Dispose();

    public bool IsUndelivered(string id) => File.Exists(MarkerOf(id));

    public void DeleteCall(string id)
    {
        var (message, answer) = FilesOf(id);
        File.Delete(message);
        File.Delete(answer);
        File.Delete(MarkerOf(id));
    }

    private string MarkerOf(string id) => Path.Combine(folder, $"{id}.undelivered");

    private (string Message, string Answer) FilesOf(string id) =>
        (Path.Combine(folder, $"{id}.json"), Path.Combine(folder, $"{id}.answer.json"));
}
