using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Tenders;

public sealed class TenderInputTests
{
    [Fact]
    public void A_registration_with_a_missing_lot_is_refused() => TenderScenario.Empty.AssertRefused(
        TenderRefusal.LotsMalformed, TestParticipants.Reception.As(Role.Reception),
        TestTenderTerms.Registration with { Lots = [null!] });

    [Fact]
    public void The_refusal_of_one_suspension_too_many_names_the_limit()
    {
        var supervisor = TestParticipants.Supervisor.As(Role.Supervisor);
        var full = Enumerable.Range(1, 100).Aggregate(
            TenderStageFixture.Published, (tender, n) => tender.When(supervisor, new OrderStop($"{n} 号", "调查")));
        var refused = Assert.IsType<Decision<TenderEvent>.Refused>(full.Decide(supervisor, new OrderStop("101 号", "调查")));
        Assert.Equal("A tender can be suspended at most 100 times.", refused.Refusal.English);
    }
}
