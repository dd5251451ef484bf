using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Drafts;

/// <summary>
/// The tender as the public would see it if the draft were published now: folded by the grain's own <c>Evolve</c> from the
/// events it would become, so that the preview and the notice are one page.
/// </summary>
public static class DraftPreview
{
    private static readonly TenderId Unnumbered = TenderId.Create("DRAFT");

    /// <summary>Null before it is started. Without times or custodians it shows what is there: a registered tender.</summary>
    /// <param name="tender">For a change: the tender as everybody sees it; null else.</param>
    /// <param name="law">The calendars in force; null for those of the release.</param>
    public static TenderView? Of(Draft draft, Tender? tender, PartyId centre, DateTimeOffset now, LawInForce? law = null) =>
        Publish(draft, tender, centre, now, law) is { } published ? TenderViews.Of(published) : null;

    internal static Tender? Publish(Draft draft, Tender? tender, PartyId centre, DateTimeOffset now, LawInForce? law)
    {
        if (draft.Started is null)
        {
            return null;
        }

        var content = DraftForm.Read(draft);
        var (id, c) = (draft.Tender ?? Unnumbered, content.Registration);
        var by = new Actor(centre, default, Role.Reception) { Centre = c.Centre };
        var registered = (tender ?? Tender.Evolve(Tender.Initial(id.Value), new TenderRegistered(
            id, c.Name, c.Tenderee, c.Agency, TenderLaw.Pack(c.RulePack, now, LawInForce.CurrentRules)?.Name ?? c.RulePack, c.StateControlled, c.Approval, c.Lots, c.Centre) { At = now, By = by })) with { Law = law ?? LawInForce.OfRelease };
        if (DraftTexts.Schedule(draft, content, id, now) is not { } schedule)
        {
            return registered;
        }

        var (digest, text) = (Notice.DigestOf(content.Documents), draft.Signed?.Schedule ?? new SignedText(schedule.ToText(), []));
        var deadlines = DeadlinesOf(registered, schedule, now);
        return draft.Kind == DraftKind.Amendment
            ? Tender.Evolve(registered, new DocumentsAmended(content.Documents, digest, text, content.Explanation, [], deadlines) { At = now, By = by })
            : DraftTexts.Policy(draft, content, id) is { } policy
                ? Tender.Evolve(registered, new TenderPublished(
                    content.Documents, digest, new SignedText(policy.ToText(), []), text, [], deadlines) { At = now, By = by })
            : registered;
    }

    /// <summary>Only where every clock can be counted: a preview does not fail for a date beyond the calendars.</summary>
    private static ImmutableArray<ComputedDeadline> DeadlinesOf(Tender tender, ScheduleRecord schedule, DateTimeOffset now)
    {
        var (pack, offered) = (TenderLaw.Pack(tender), NoticeTerms.OfferedFrom(schedule, now));
        var objections = TenderLaw.ObjectionsEnd(tender, schedule, now);
        string[] clocks =
        [
            RuleIds.Preparation, .. pack.HasClock(RuleIds.DocumentSale) ? [RuleIds.DocumentSale] : Array.Empty<string>(), RuleIds.Clarification, .. objections is null ? [RuleIds.DocumentObjection] : Array.Empty<string>(),
        ];
        return clocks.Select(clock => pack.Check(clock, offered, schedule.Deadline, tender.Law.Calendar))
            .All(check => check.Outcome is not (ClockOutcome.BeyondCalendar or ClockOutcome.NotInForce) && check.LatestStart is not null)
            && objections is not { IsKept: false }
                ? TenderLaw.Deadlines(tender, now, schedule)
                : [];
    }
}
