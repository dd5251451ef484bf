using System.Security.Cryptography;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Silo.Journal;

namespace Trading.Silo.Outages;

/// <summary>Reads and writes the stream of outages for the platform.</summary>
internal sealed class OutageLog(SqlJournal journal, IGrainFactory grains, ICommandSequencer sequencer)
{
    private volatile OutageRegister _register = new();
    private long _version;

    /// <summary>The register as last read.</summary>
    public OutageRegister Last => _register;

    /// <summary>The journal position of the latest outage read that records a restore; 0 if there is none.</summary>
    public long LastRestorePosition { get; private set; }

    /// <summary>
    /// Reads the outage register from the database, which also tests that the database is available. Calls must not
    /// overlap.
    /// </summary>
    public async Task<OutageRegister> Read()
    {
        await foreach (var recorded in journal.Read(OutageGrain.Stream, _version + 1))
        {
            var @event = EventCodec<OutageEvent>.Instance.Decode(recorded);
            if (@event is OutageRecorded { Outage.IsRestore: true })
            {
                LastRestorePosition = recorded.Position;
            }

            _register = OutageRules.Evolve(_register, @event);
            _version = recorded.Version;
        }

        return _register;
    }

    public async Task Send(OutageCommand command)
    {
        using var ticket = sequencer.IssueTicket(OutageGrain.Stream.Value);
        await grains.GetGrain<IOutageGrain>(IOutageGrain.Key)
            .Send(ticket, CommandId.Create(RandomNumberGenerator.GetHexString(32)), Actor.Platform, command);
    }
}
