using System.Globalization;
using Microsoft.Extensions.Logging;
using Trading.Grains.Outages;
using Trading.Grains.Supervision;
using Trading.Silo.Journal;
using Trading.Silo.Outages;

namespace Trading.Silo.Clocks;

/// <summary>
/// Accepts a jump of the system clock once the operator or the time servers confirm the new time. The operator confirms
/// by writing the time to a file, because logging in may be impossible while the clock is not trusted.
/// </summary>
internal sealed partial class ClockJumpConfirmation(
    SiloOptions options, SqlJournal journal, LastAvailableTimeStore lastAvailable, IClockOffsetMonitor servers, ILogger<ClockJumpConfirmation> log)
{
    public const string FileName = "clock.confirmed";

    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(5);

    private DateTime _rejectedFileTime;

    /// <summary>Throws unless the clock is trusted or its jump is confirmed.</summary>
    /// <exception cref="InvalidOperationException">The clock is not trusted.</exception>
    public void Require(JumpGuardedClock clock)
    {
        if (clock.IsTrusted)
        {
            return;
        }

        var (now, file) = (clock.Machine.GetUtcNow(), Path.Combine(options.Data, FileName));
        var last = ServiceOutage.Later(journal.LastRecordedAt(), lastAvailable.Read());
        if (last - now > JumpGuardedClock.LargestStep)
        {
            throw new InvalidOperationException($"The system clock shows {now:O}, before the last recorded time, {last:O}.");
        }

        var byServers = servers.Last is var (at, ahead) && (now - at).Duration() + ahead.Duration() < JumpGuardedClock.LargestStep / 2;
        if (!byServers && !Confirms(file, now))
        {
            if (new FileInfo(file) is { Exists: true, LastWriteTimeUtc: var written } && written != _rejectedFileTime)
            {
                _rejectedFileTime = written;
                ConfirmationFileIgnored(log, FileName, now);
            }

            throw new InvalidOperationException(
                $"The system clock shows {now:O} instead of {clock.GetUtcNow():O}. Correct it, or write the true time to {FileName}.");
        }

        File.Delete(file);
        clock.Confirm();
        SystemTimeConfirmed(log, now, byServers ? "the time servers" : "the operator");
    }

    private static bool Confirms(string file, DateTimeOffset now) => new FileInfo(file) is { Exists: true, Length: <= 100 }
        && DateTimeOffset.TryParse(File.ReadAllText(file), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var stated)
        && (stated - now).Duration() <= Tolerance;

    [LoggerMessage(Level = LogLevel.Warning, Message = "The system time {Now:O} was confirmed by {Source}; deadlines resume.")]
    private static partial void SystemTimeConfirmed(ILogger log, DateTimeOffset now, string source);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{File} is ignored: it holds no time within 5 minutes of the system clock, {Now:O}.")]
    private static partial void ConfirmationFileIgnored(ILogger log, string file, DateTimeOffset now);
}
