using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Workstations;
using Trading.Web.Platform.Identity;
using Trading.Web.Tendering.Evaluations;

namespace Trading.Web.Onsite.Calls;

/// <summary>The participants of the running calls, in memory only. Pages join again after a restart.</summary>
internal sealed class CallRegistry : ICommitteeCallLookup
{
    /// <summary>Each member's computer encodes its video once for every other participant.</summary>
    public const int MaxMembers = 9;

    public const int MaxListeners = 2;

    private readonly Lock _gate = new();
    private readonly Dictionary<CallKey, ImmutableArray<CallParticipant>> _calls = [];

    public ImmutableArray<CallParticipant> In(CallKey call)
    {
        lock (_gate)
        {
            return _calls.GetValueOrDefault(call, []);
        }
    }

    public int CountMembers(TenderId tender, LotId lot) => In(new(tender, lot)).Count(one => !one.IsListener);

    /// <summary>Refuses a person's second page, and anybody beyond the limits.</summary>
    public Refusal? Check(CallKey call, CallParticipant participant)
    {
        var all = In(call);
        if (all.Any(one => one.IsSamePerson(participant) && one.Page != participant.Page))
        {
            return EntryControlRefusal.CallOpenElsewhere;
        }

        var taken = all.Count(one => !one.IsSamePerson(participant) && one.IsListener == participant.IsListener);
        return taken >= (participant.IsListener ? MaxListeners : MaxMembers) ? EntryControlRefusal.CallFull : null;
    }

    /// <summary>Adds or updates a participant.</summary>
    public Refusal? Put(CallKey call, CallParticipant participant)
    {
        lock (_gate)
        {
            if (Check(call, participant) is { } refusal)
            {
                return refusal;
            }

            _calls[call] = In(call).RemoveAll(participant.IsSamePerson).Add(participant);
            return null;
        }
    }

    /// <summary>Returns false if the connection was not in the call.</summary>
    public bool Remove(CallKey call, string connection)
    {
        lock (_gate)
        {
            var before = In(call);
            var rest = before.RemoveAll(one => one.Connection == connection);
            _calls.Remove(call);
            if (!rest.IsEmpty)
            {
                _calls[call] = rest;
            }

            return rest.Length < before.Length;
        }
    }
}

internal readonly record struct CallKey(TenderId Tender, LotId Lot);

internal sealed record CallParticipant(string Connection, string Page, SessionTicket Session, CallPeer Peer)
{
    public bool IsListener => Peer.Member is null;

    public bool IsSamePerson(CallParticipant other) => Session.Person == other.Session.Person;
}
