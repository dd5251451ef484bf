using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Selections;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Outages;
using static Trading.Grains.Selections.SelectionCommand;
using static Trading.Grains.Tests.Selections.AgencySelectionFixture;

namespace Trading.Grains.Tests.Selections;

/// <summary>
/// Tests the suspension (暂停) of an agency selection. No agency is selected during a suspension, and the remaining entry
/// period is restored afterwards.
/// </summary>
public sealed class SelectionSuspensionTests
{
    private const string Notice = "测试监〔2026〕3号";

    [Fact]
    public void Under_revision_10_an_outage_spanning_the_entry_deadline_extends_the_deadline_to_restore_the_lost_time()
    {
        var outage = new ServiceOutage(OutageCause.Store, Deadline.AddMinutes(-20), Deadline.AddHours(1));
        var open = Open(TermsOf(SelectionMode.Draw)).When(BySystem(new InterruptSelection(outage), outage.Until) with
        {
            Law = LawInForce.OfRelease with { Rules = 10 },
        });

        open.When(Agency(1, Entry(open.State, 1, 0), outage.Until.AddMinutes(19)));
        Assert.Equal(outage.Until.AddMinutes(20), SelectionRoom.Of(open.State)!.Deadline);
    }

    [Fact]
    public void After_a_long_outage_entries_stay_open_until_four_working_hours_after_the_announced_time()
    {
        var (night, morning) = (OfficeDay.NightAfter(Deadline), OfficeDay.MorningAfter(Deadline));
        var open = Open(TermsOf(SelectionMode.Draw));
        var paused = open.When(BySystem(new InterruptSelection(new(OutageCause.Store, Deadline.AddMinutes(-20), night)), night));
        var announce = By(1, new AnnounceSelectionResumption(morning.AddHours(1)), morning);

        open.AssertRefused(announce, OutageRefusal.NotPaused);
        paused.When(Agency(1, Entry(paused.State, 1, 0), morning.AddDays(3)));
        Assert.Equal(morning.AddHours(5), SelectionRoom.Of(paused.When(announce).State)!.Deadline);
    }

    [Fact]
    public void A_suspension_during_the_entry_period_postpones_the_deadline()
    {
        var terms = TermsOf(SelectionMode.Draw);
        var held = Open(terms).When(BySystem(new HoldSelection(1, Notice), Deadline.AddHours(-5)));
        var entered = held.When(Agency(1, Entry(held.State, 1, 0), Deadline.AddHours(1)));
        entered.AssertRefused(BySystem(new CloseEntries([.. entered.State.Entries.Values.Select(entry => entry.Standing)]), Deadline.AddHours(2)), TenderRefusal.Stopped);

        var resumed = entered.When(BySystem(new ResumeSelection(1), Deadline.AddDays(1)));
        Assert.Equal(Deadline.AddDays(1).AddHours(5), SelectionRoom.Of(resumed.State)!.Deadline);
        resumed.AssertRefused(BySystem(new CloseEntries([.. entered.State.Entries.Values.Select(entry => entry.Standing)]), Deadline.AddDays(1).AddHours(4)), SelectionRefusal.EntryNotOver);
        resumed.When(BySystem(new CloseEntries([.. entered.State.Entries.Values.Select(entry => entry.Standing)]), Deadline.AddDays(1).AddHours(5)));
    }

    [Fact]
    public void A_suspension_after_entries_close_leaves_the_deadline_unchanged()
    {
        var closed = Closed(TermsOf(SelectionMode.Draw), 0, 0, 0);
        var held = closed.When(BySystem(new HoldSelection(1, Notice), Deadline));
        Assert.Equal(Notice, SelectionRoom.Of(held.State)!.Held);

        var resumed = held.When(BySystem(new ResumeSelection(1), Deadline));
        Assert.Equal(Deadline, resumed.State.Deadline);
        Assert.Equal(Drawn(closed).State.Stage, Drawn(resumed).State.Stage);
    }
}
