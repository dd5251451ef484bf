using Trading.Grains.Experts;
using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Experts.Draws;

/// <summary>
/// Links an expert pool entry to a registered person automatically, without an invitation. The entry must state the
/// person's platform id and a certificate, and the person must have registered that same certificate.
/// </summary>
internal sealed class ExpertCertificateBinder : JournalSubscriber
{
    private static readonly EventFilter Events = EventFilter.Kind("party", typeof(PartyRegistered), typeof(CertificateAdded))
        | EventFilter.Kind(ExpertPoolGrain.Kind, typeof(ExpertsEntered), typeof(ExpertBound));

    private readonly IGrainFactory _grains;
    private readonly ICommandSequencer _sequencer;
    private readonly ReadTable<Binding> _bindings;
    private readonly WorkQueue _due;

    public ExpertCertificateBinder(SubscriptionRuntime runtime, IGrainFactory grains, ICommandSequencer sequencer)
        : base(runtime, "expert-bindings", 1, Events)
    {
        (_grains, _sequencer) = (grains, sequencer);
        _bindings = Table<Binding>("bindings");
        _due = Queue("due", (key, _) => _bindings.Get(key)?.Entered is { } expert ? RecordBinding(expert) : Task.CompletedTask);
    }

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (recorded.Stream.KeyOf(ExpertPoolGrain.Kind) is { } pool)
        {
            var @event = EventCodec<ExpertEvent>.Instance.Decode(recorded);
            foreach (var expert in (@event as ExpertsEntered)?.Experts ?? [])
            {
                Change(expert.Party, expert.Certificate, one => one with { Entered = new(pool, expert.Number, expert.Party, expert.Certificate) });
            }

            if (@event is ExpertBound bound)
            {
                Change(bound.Person, bound.Certificate, one => one with { Entered = null });
            }
        }
        else if (recorded.Stream.KeyOf("party") is ['P', ..] party)
        {
            var certificate = EventCodec<PartyEvent>.Instance.Decode(recorded) switch
            {
                PartyRegistered { Kind: PartyKind.Expert } e => e.Signing.Id,
                CertificateAdded e => e.Certificate.Id,
                _ => default,
            };
            Change(PartyId.Create(party), certificate, one => one with { IsRegistered = true });
        }

        return default;
    }

    private void Change(PartyId person, Digest certificate, Func<Binding, Binding> change)
    {
        // Hash the job key, because a failing job's key is logged and must not identify the expert.
        var key = Digest.OfUtf8($"{person} {certificate}").ToString();
        var binding = change(_bindings.Get(key) ?? new Binding());
        _bindings.Put(key, binding);
        if (binding is { IsRegistered: true, Entered: not null })
        {
            _due.Add(key);
        }
        else
        {
            _due.Remove(key);
        }
    }

    private async Task RecordBinding(UnboundExpert expert)
    {
        using var ticket = _sequencer.IssueTicket(StreamId.Of(ExpertPoolGrain.Kind, expert.Pool).Value);
        await _grains.GetGrain<IExpertPoolGrain>(expert.Pool).Send(
            ticket,
            CommandId.Create(Digest.OfUtf8(
                $"bound {expert.Number} {expert.Person} {expert.Certificate} {ticket.ReceivedAt:O}").ToString()),
            Actor.Platform,
            new NoteBound(expert.Number, expert.Person, expert.Certificate));
    }

    /// <summary>The progress of linking a certificate to an expert pool entry.</summary>
    /// <param name="Entered">The pool entry that still awaits this certificate.</param>
    private sealed record Binding(bool IsRegistered = false, UnboundExpert? Entered = null);

    private sealed record UnboundExpert(string Pool, ExpertNumber Number, PartyId Person, Digest Certificate);
}
