using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Parsing;

namespace Trading.Application.Pipeline;

/// <summary>
/// Persists a request with its receive time and retries it until it is accepted or refused. A request that arrived on
/// time therefore cannot miss its deadline because of a crash or a storage failure (decision 0030).
/// </summary>
public sealed partial class PendingCommandRunner(IPendingCommandStore store, IHostApplicationLifetime application, ILogger<PendingCommandRunner> log)
{
    /// <summary>
    /// The maximum time that a duplicate request waits for the original to finish. Also limits how long startup waits
    /// for recovered commands.
    /// </summary>
    internal static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);

    private readonly ConcurrentDictionary<(StreamId, CommandId), TaskCompletionSource> _running = [];

    internal delegate Task<CommandResult> Process(IReceiveTimeTicket ticket, CancellationToken cancellation);

    /// <summary>
    /// Persists a command and attempts to process it. After a transient failure, rethrows the exception and keeps
    /// retrying in the background.
    /// </summary>
    internal async Task<CommandResult> Run(PendingCommand command, Process process, CancellationToken cancellation)
    {
        var entry = await Persist(command, cancellation);
        CommandResult result;
        try
        {
            result = await process(entry.Ticket, cancellation);
        }
        catch (Exception e)
        {
            // Retry transient failures in the background, except when a read model is behind. Rebuilding a read model
            // can take an hour, and while the command is pending, its procedure (such as a tender or auction) cannot be
            // closed at the deadline.
            if (IsTransient(e) && e is not ReadModelBehindException)
            {
                _ = Task.Run(() => Resume(command, entry, process), CancellationToken.None);
            }
            else
            {
                await Remove(command, entry, isRecorded: false);
            }

            throw;
        }

        await Remove(command, entry, result.Answer.IsAccepted);
        return result;
    }

    /// <summary>Retries a persisted command until it is accepted or refused, or the node stops.</summary>
    internal async Task Resume(PendingCommand command, IPendingCommand entry, Process process)
    {
        TryBegin(command);
        using var origin = new CommandOriginScope(command.Origin, command.Actor.Certificate);
        while (!application.ApplicationStopping.IsCancellationRequested)
        {
            var isRecorded = false;
            try
            {
                isRecorded = (await process(entry.Ticket, CancellationToken.None)).Answer.IsAccepted;
            }
            catch (RefusedException)
            {
                // Ignore the refusal, because no client is waiting. The client gets the refusal when it resends the
                // request.
            }
            catch (Exception e) when (IsTransient(e))
            {
                await Task.Delay(RetryDelay);
                continue;
            }
            catch (Exception e)
            {
                PendingCommandFailed(log, command.Endpoint, e);
            }

            // Ignore a failure to remove the pending entry, because the store then removes the entry with its next
            // write.
            await Remove(command, entry, isRecorded).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return;
        }
    }

    /// <summary>
    /// Logs and removes a persisted request that cannot be read. If left pending, the request would keep its procedure,
    /// such as a tender or auction, from being closed at the deadline.
    /// </summary>
    internal ValueTask Discard(IPendingCommand entry, Exception cause)
    {
        PendingCommandFailed(log, entry.Key, cause);
        return entry.MarkDecided(isRecorded: false);
    }

    private async Task<IPendingCommand> Persist(PendingCommand command, CancellationToken cancellation)
    {
        while (!TryBegin(command))
        {
            try
            {
                var first = _running.GetValueOrDefault((command.Stream, command.Command));
                await (first?.Task ?? Task.CompletedTask).WaitAsync(Timeout, cancellation);
            }
            catch (TimeoutException e)
            {
                throw new RetryCommandException("The same command is being decided.", e);
            }
        }

        try
        {
            return store.Save(command.Stream.Value, JsonSerializer.SerializeToUtf8Bytes(command, GrainJson.Options));
        }
        catch
        {
            End(command);
            throw;
        }
    }

    private bool IsTransient(Exception e) => e switch
    {
        RefusedException => false,
        RetryCommandException or GrainBusyException or ParserUnavailableException => true,
        IOException or UnauthorizedAccessException or TimeoutException or OperationCanceledException => true,
        _ => application.ApplicationStopping.IsCancellationRequested,
    };

    private async Task Remove(PendingCommand command, IPendingCommand entry, bool isRecorded)
    {
        try
        {
            await entry.MarkDecided(isRecorded);
        }
        finally
        {
            End(command);
        }
    }

    private bool TryBegin(PendingCommand command) =>
        _running.TryAdd((command.Stream, command.Command), new(TaskCreationOptions.RunContinuationsAsynchronously));

    private void End(PendingCommand command)
    {
        if (_running.TryRemove((command.Stream, command.Command), out var running))
        {
            running.SetResult();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not process pending command {Act}, which already had a receive time.")]
    private static partial void PendingCommandFailed(ILogger log, string act, Exception e);
}

/// <summary>
/// A request that is persisted until it has been processed. Unknown JSON members are ignored, because earlier releases
/// stored additional ones.
/// </summary>
/// <param name="Endpoint">
/// The name of the API operation, as returned by <see cref="CommandHandlerRegistry.NameOf"/>.
/// </param>
/// <param name="Body">The request's JSON.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
internal sealed record PendingCommand(
    string Endpoint, Actor Actor, StreamId Stream, CommandId Command, byte[] Body, CommandOrigin? Origin = null);
