using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Drafts;

/// <summary>
/// Previews the tender as if the draft were published now. It applies the events that publication would produce with
/// <c>Tender.Evolve</c>, so the same page can render both the preview and the real notice.
/// </summary>
public static class DraftPreview
{
    private static readonly TenderId PlaceholderId = TenderId.Create("DRAFT");

    /// <summary>
    /// Builds the preview; null if the draft has not been started. If the draft has no schedule or no key custodians
    /// yet, the tender is shown as registered but not published.
    /// </summary>
    /// <param name="tender">The public state of the tender for an amendment; otherwise null.</param>
    /// <param name="law">
    /// The legal calendars and parameters in force; null to use those shipped with this release.
    /// </param>
    public static TenderView? Of(Draft draft, Tender? tender, PartyId centre, DateTimeOffset now, LawInForce? law = null) =>
        Publish(draft, tender, centre, now, law) is { } published ? TenderViews.Of(published) : null;

    internal static Tender? Publish(Draft draft, Tender? tender, PartyId centre, DateTimeOffset now, LawInForce? law)
    {
        if (draft.Started is null)
        {
            return null;
        }

        var content = DraftContentMapper.Read(draft);
        var (id, c) = (draft.Tender ?? PlaceholderId, content.Registration);
        var by = new Actor(centre, default, Role.Reception) { Centre = c.Centre };
        var registered = (tender ?? Tender.Evolve(Tender.Initial(id.Value), new TenderRegistered(
            id, c.Name, c.Tenderee, c.Agency,
            TenderTimeLimitCalculator.FindRulePack(c.RulePack, now, LawInForce.CurrentRules)?.Name ?? c.RulePack,
            c.StateControlled, c.Approval, c.Lots,
            c.Centre) { At = now, By = by })) with { Law = law ?? LawInForce.OfRelease };
        if (DraftStatementBuilder.Schedule(draft, content, id, now) is not { } schedule)
        {
            return registered;
        }

        var (digest, text) = (Notice.DigestOf(content.Documents), draft.Signed?.Schedule ?? new SignedText(schedule.ToText(), []));
        var deadlines = DeadlinesOf(registered, schedule, now);
        return draft.Kind == DraftKind.Amendment
            ? Tender.Evolve(registered, new DocumentsAmended(content.Documents, digest, text, content.Explanation, [], deadlines)
            {
                At = now, By = by, IsMinor = MinorAmendments.IsMinor(registered, content.Documents, schedule, content.Explanation) ? true : null,
            })
            : DraftStatementBuilder.Policy(draft, content, id) is { } policy
                ? Tender.Evolve(registered, new TenderPublished(
                    content.Documents, digest, new SignedText(policy.ToText(), []), text, [], deadlines) { At = now, By = by })
            : registered;
    }

    /// <summary>
    /// Computes the preview's statutory deadlines. Returns an empty list if any cannot be computed, so that a date
    /// beyond the known holiday calendars does not break the preview.
    /// </summary>
    private static ImmutableArray<ComputedDeadline> DeadlinesOf(Tender tender, ScheduleRecord schedule, DateTimeOffset now)
    {
        var (pack, offered) = (TenderTimeLimitCalculator.FindRulePack(tender), NoticeTermsValidator.DocumentsAvailableFrom(schedule, now));
        var objections = TenderTimeLimitCalculator.ObjectionsEnd(tender, schedule, now);
        string[] timeLimitIds =
        [
            RuleIds.Preparation,
            .. pack.HasClock(RuleIds.DocumentSale) ? [RuleIds.DocumentSale] : Array.Empty<string>(),
            RuleIds.Clarification, .. objections is null ? [RuleIds.DocumentObjection] : Array.Empty<string>(),
        ];
        return timeLimitIds.Select(timeLimitId => pack.Check(timeLimitId, offered, schedule.Deadline, tender.Law.Calendar))
            .All(check => check.Outcome is not (ClockOutcome.BeyondCalendar or ClockOutcome.NotInForce) && check.LatestStart is not null)
            && objections is not { IsKept: false }
                ? TenderTimeLimitCalculator.Deadlines(tender, now, schedule)
                : [];
    }
}
