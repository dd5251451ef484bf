using Trading.Grains.Acts;
using Trading.Grains.Agencies;
using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using static Trading.Grains.Tests.Selections.AgencySelectionFixture;

namespace Trading.Grains.Tests.Selections;

public sealed class SelectionEventTests
{
    [Fact]
    public void Selection_and_agency_events_in_the_golden_files_can_still_be_deserialised()
    {
        GoldenFiles.Write("selection", SelectionEvents());
        GoldenFiles.Write("agencies", AgencyEvents());
        GoldenFiles.Check<SelectionEvent>("selection");
        GoldenFiles.Check<AgencyEvent>("agencies");
    }

    [Fact]
    public void Every_event_type_has_an_audit_title_and_selection_events_apply_in_any_order_without_throwing()
    {
        Assert.All(EventCodec<SelectionEvent>.Instance.Types.Concat(EventCodec<AgencyEvent>.Instance.Types), type => Assert.Contains(type, AuditTrailTitles.Types));
        var events = SelectionEvents().ToArray();
        Assert.Equal(EventCodec<SelectionEvent>.Instance.Types.Count(), events.Select(e => e.GetType()).Distinct().Count());
        foreach (var a in events)
        {
            foreach (var b in events)
            {
                Assert.NotNull(SelectionRules.Evolve(SelectionRules.Evolve(SelectionRules.Initial("S1"), a), b));
            }
        }
    }

    private static IEnumerable<SelectionEvent> SelectionEvents()
    {
        var (quoted, drawn, document) = (Opened(Closed(TermsOf(SelectionMode.LowestQuote), 3_000, 2_000, 4_000)), Drawn(Closed(TermsOf(SelectionMode.Draw), 0, 0, 0)), Digest.OfUtf8("contract"));
        var by = TestParticipants.Tenderee.As(Role.Tenderee);
        return
        [
            .. quoted.Events,
            .. drawn.Events,
            new AgencyLeft(TestParticipants.Bidders[0].Party) { At = Monday, By = Actor.Withheld },
            new AgenciesListed([TestParticipants.Bidders[0].Party, TestParticipants.Bidders[1].Party]) { At = Deadline, By = by },
            new SelectionDeclined(TestParticipants.Bidders[0].Party, "人员不足") { At = Deadline, By = by },
            new AgencyPassedOver(TestParticipants.Bidders[0].Party, "逾期未确认") { At = Deadline, By = by },
            new SelectionAccepted(TestParticipants.Bidders[0].Party) { At = Deadline, By = by },
            new SelectionLetterApproved(2, 1, TestParticipants.Reception.EncryptPem, "卡纸") { At = Deadline, By = by },
            new SelectionLetterNoted(2, LetterStep.HandedOver, "测试业主") { At = Deadline, By = by },
            new ContractRecorded(document) { At = Deadline, By = by },
            new ContractConfirmed(document) { At = Deadline, By = by },
            new ServiceReported("已提交") { At = Deadline, By = by },
            new ServiceRated(new AgencyRating(5, 4, 5, "按期完成")) { At = Deadline, By = by },
            new ComplaintMade(1, TestParticipants.Bidders[0].Party, "程序有误") { At = Deadline, By = by },
            new ComplaintDecided(1, false, "不属实") { At = Deadline, By = by },
            new SelectionHeld(1, "测试监〔2026〕3号") { At = Deadline, By = Actor.Platform },
            new SelectionResumed(1, Deadline.AddDays(1)) { At = Deadline, By = Actor.Platform },
            new SelectionResumptionAnnounced(Deadline.AddHours(1), Deadline.AddHours(5)) { At = Deadline, By = Actor.Platform },
            new SelectionInterrupted(new(OutageCause.Down, Deadline.AddHours(-1), Deadline), Deadline.AddHours(1))
            {
                At = Deadline, By = Actor.Platform,
            },
            new SelectionFailed(SelectionRules.TermsRefused, "预算超出批复") { At = Deadline, By = by },
        ];
    }

    private static IEnumerable<AgencyEvent> AgencyEvents()
    {
        var (party, by, id) = (TestParticipants.Bidders[0].Party, TestParticipants.Officer.As(Role.Attestation), SelectionId.Create("S1"));
        var agency = new Agency(party, "测试机构", [new AgencyOffer("mapping", "测资字0001", new DateOnly(2026, 12, 31), Digest.OfUtf8("licence"))], 3, "测试");
        yield return new AgencyApplied(agency) { At = Monday, By = by };
        yield return new AgencyReviewed(party, true, null, Deadline) { At = Monday, By = by };
        yield return new AgencyAssessed(party, 1, 10, "超期", null) { At = Monday, By = by };
        yield return new AgencyAppealed(party, 1, "已按期提交") { At = Monday, By = by };
        yield return new AgencyAppealDecided(party, 1, true, "属实") { At = Monday, By = by };
        yield return new AgencySuspended(party, Deadline, AgencyRules.CreditLow) { At = Monday, By = by };
        yield return new ServiceScored(party, id, 90, "按期完成") { At = Monday, By = by };
        yield return new AgencyReinstated(party, true, false) { At = Monday, By = by };
        yield return new AgencyRemoved(party, "测试") { At = Monday, By = by };
        yield return new OrderNoted(party, new AgencyOrder(id, "mapping", TestParticipants.TendereeCode, SelectionMode.Draw, 1_000, Monday)) { At = Monday, By = by };
        yield return new OrderEnded(party, id, new AgencyRating(5, 4, 5)) { At = Monday, By = by };
    }
}
