using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Plans;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Plans;

/// <summary>The public lists of 采购意向 and 招标计划, each with the tenders that followed it.</summary>
public sealed class PlanProjection : VisibleEventProjection, IPlans
{
    private readonly ReadTable<ListedPlan> _plans;

    public PlanProjection(SubscriptionRuntime runtime)
        : base(runtime, "plans", version: 1, EventFilter.Kind(IPlanGrain.Kind) | EventFilter.Kind(TenderGrain.Kind, typeof(TenderPublished))) =>
        _plans = Table<ListedPlan>(
            "plans", terms: one => [TermOf(one.Plan.Kind, null), TermOf(null, one.Tenderee), TermOf(one.Plan.Kind, one.Tenderee)]);

    public ListedPlan? Find(PlanId id) => _plans.Get(id.Value);

    public IReadOnlyList<ListedPlan> Page(PlanKind? kind, PartyId? tenderee, int skip, int take) =>
        _plans.Page(kind is null && tenderee is null ? null : TermOf(kind, tenderee), skip, take);

    protected override void Apply(RecordedEvent recorded)
    {
        if (recorded.Stream.KeyOf(IPlanGrain.Kind) is { } key)
        {
            _plans.Put(key, EventCodec<PlanEvent>.Instance.Decode(recorded) switch
            {
                PlanPublished e => new ListedPlan(new PlanId(key), e.By.Party, BeijingDay.Of(e.At), e.Plan, []),
                var e => _plans.Get(key)! with { Withdrawn = ((PlanWithdrawn)e).Reason },
            });
        }
        else if (EventCodec<TenderEvent>.Instance.Decode(recorded) is TenderPublished { Documents.Plan: { } link } && Find(link.Id) is { } plan)
        {
            _plans.Put(link.Id.Value, plan with { Tenders = plan.Tenders.Add(new TenderId(recorded.Stream.KeyOf(TenderGrain.Kind)!)) });
        }
    }

    private static string TermOf(PlanKind? kind, PartyId? tenderee) => $"{kind}/{tenderee}";
}
