using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Agencies;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Tenders;
using static Trading.Grains.Selections.SelectionCommand;

namespace Trading.Silo.Selections;

/// <summary>
/// The machine's part of a selection: closes the entries with how all stand, opens the quotes with both halves, rates a service whose owner
/// says nothing in time, and tells the pool of every service that was given, given up or ended.
/// </summary>
internal sealed class SelectionRun(IJournal journal, IGrainFactory grains, IStampDesk stamps, QuoteOpener quotes, TimeProvider time, ILawBook law,
    IConsistentQuery<StoppedTenders> suspensions) : IStoppedWithTender<SelectionId>
{
    /// <summary>How far the pool was told of each selection; whatever is told twice is answered from the journal.</summary>
    private readonly Dictionary<SelectionId, long> _told = [];

    /// <summary>Does what the machine has to do next in a selection, if anything.</summary>
    /// <returns>The selection as it was found.</returns>
    public async Task<Selection> Look(SelectionId id, CancellationToken cancellation)
    {
        // Asked of the journal: the grain's own view may be a moment behind the event that woke the machine.
        var selection = new Selection(id);
        await foreach (var recorded in journal.Read(StreamId.Of(SelectionGrain.Kind, id.Value), cancellation: cancellation))
        {
            var @event = EventCodec<SelectionEvent>.Instance.Decode(recorded);
            if (recorded.Version > _told.GetValueOrDefault(id))
            {
                await Tell(selection, @event, recorded.Version, cancellation);
                _told[id] = recorded.Version;
            }

            selection = Selection.Evolve(selection, @event);
        }

        if (await Next(selection, cancellation) is { } command)
        {
            await Send(id, command);
        }

        return selection;
    }

    public async Task NoteStops(SelectionId id, CancellationToken cancellation)
    {
        if (await grains.GetGrain<ISelectionGrain>(id.Value).View() is not { Stage: < SelectionStage.Serving, Terms.Tender: { } tender })
        {
            return;
        }

        var stopped = await suspensions.Read(cancellation);
        foreach (var stop in stopped.Holding(tender, null))
        {
            await Send(id, new HoldSelection(stop.Number, stop.Notice));
        }
    }

    private async Task Send(SelectionId id, SelectionCommand command)
    {
        using var ticket = stamps.Take(StreamOf(id));

        // Refused where another look has done it already, or where the moment has not come.
        await grains.GetGrain<ISelectionGrain>(id.Value).Send(ticket, CommandId.Create(IdOf(command)), Actor.Platform, command);
    }

    private async Task<SelectionCommand?> Next(Selection selection, CancellationToken cancellation)
    {
        var noted = Hold(selection, await suspensions.Read(cancellation));
        if (noted is not null || !selection.Holds.IsEmpty)
        {
            return noted;
        }

        switch (selection.Stage)
        {
            case SelectionStage.Entering when selection.Terms!.Mode == SelectionMode.Direct:
                return new CloseEntries(await StandingsOf(selection.Terms, [selection.Terms.Chosen!.Value]));
            case SelectionStage.Entering when time.GetUtcNow() >= selection.Deadline:
                // Nobody who was in time is made late by a queue (decision 0002).
                await stamps.Outstanding(StreamOf(selection.Id), selection.Deadline!.Value, cancellation);
                return new CloseEntries(await StandingsOf(selection.Terms!, [.. selection.Entries.Values.Select(entry => entry.Party)]));
            case SelectionStage.Opening when selection.Halves.Count == SelectionKeepers.Roles.Length:
                return new OpenQuotes(await quotes.Open(selection, cancellation));
            case SelectionStage.Rating when time.GetUtcNow() >= MarketPack.Current.Due("rating", selection.Reported!.At, law.InForce.Calendar).NotBefore:
                var stars = MarketPack.Current.Credit.DefaultStars;
                return new RateService(new AgencyRating(stars, stars, stars, IsDefault: true));
            default:
                return null;
        }
    }

    /// <summary>暂停、恢复: until there is a contract a selection stands still as long as the tender for which it is.</summary>
    private static SelectionCommand? Hold(Selection selection, StoppedTenders stopped)
    {
        if (selection.Stage >= SelectionStage.Serving || selection.Terms?.Tender is not { } tender)
        {
            return null;
        }

        var holding = stopped.Holding(tender, null).ToList();
        return selection.Holds.Keys.Where(number => holding.All(stop => stop.Number != number)).ToList() is [var over, ..] ? new ResumeSelection(over)
            : holding.FirstOrDefault(stop => !selection.Holds.ContainsKey(stop.Number)) is { } next ? new HoldSelection(next.Number, next.Notice)
            : null;
    }

    /// <summary>What is done once has its name for an id; a tender may be stopped several times.</summary>
    private static string IdOf(SelectionCommand command) => command switch
    {
        HoldSelection e => $"machine-hold-{e.Stop}",
        ResumeSelection e => $"machine-resume-{e.Stop}",
        _ => $"machine-{command.GetType().Name}",
    };

    private Task<ImmutableArray<AgencyStanding>> StandingsOf(SelectionTerms terms, ImmutableArray<PartyId> parties) =>
        grains.GetGrain<IAgencyPoolGrain>(terms.Pool).StandingsOf(parties, terms.Service);

    private async Task Tell(Selection before, SelectionEvent @event, long version, CancellationToken cancellation)
    {
        switch (@event)
        {
            case AgencySelected e:
                var terms = before.Terms!;
                await Tell(before, version, new NoteOrder(
                    e.Party, new AgencyOrder(before.Id, terms.Service, before.Owner!.Value, terms.Mode, e.PriceFen, e.At)));
                break;
            case SelectionDeclined or AgencyPassedOver:
                await Tell(before, version, new EndOrder(before.Selected!.Party, before.Id, IsDeclined: true));
                break;
            case ServiceRated e:
                await Tell(before, version, new EndOrder(before.Selected!.Party, before.Id, e.Rating));
                break;
            case SelectionFailed when before.Selected is { } selected:
                await Tell(before, version, new EndOrder(selected.Party, before.Id));
                break;
        }
    }

    private async Task Tell(Selection selection, long version, AgencyCommand command)
    {
        using var ticket = stamps.Take(StreamId.Of(AgencyPoolGrain.Kind, selection.Terms!.Pool).Value);
        await grains.GetGrain<IAgencyPoolGrain>(selection.Terms.Pool).Send(
            ticket, CommandId.Create(string.Create(CultureInfo.InvariantCulture, $"{selection.Id}-{version}")), Actor.Platform, command);
    }

    private static string StreamOf(SelectionId id) => StreamId.Of(SelectionGrain.Kind, id.Value).Value;
}
