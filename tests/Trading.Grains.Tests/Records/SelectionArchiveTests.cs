using System.Text;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Selections;
using Trading.Grains.Tests.Selections;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.Demo;
using static Trading.Grains.Selections.SelectionCommand;
using static Trading.Grains.Tests.Selections.AgencySelectionFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Selections.Selection, Trading.Grains.Selections.SelectionCommand, Trading.Grains.Selections.SelectionEvent, Trading.Grains.Selections.SelectionRules>;

namespace Trading.Grains.Tests.Records;

/// <summary>
/// Tests that a genuine archive passes verification for every method of selecting an agency. Each verification check
/// also has a forged archive, which that check must be the first to reject.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class SelectionArchiveTests
{
    internal static readonly Story ByQuotes = Opened(Closed(TermsOf(SelectionMode.LowestQuote), 4_000, 3_000, 9_000_000, 5_000));

    internal static readonly Story ByMean = Opened(Closed(TermsOf(SelectionMode.MeanQuote), 1_000, 1_200, 1_400, 1_600));

    internal static readonly Story ByLot = CompleteService(AgencySelectionFixture.Drawn(Closed(TermsOf(SelectionMode.Draw), 0, 0, 0, 0)));

    internal static readonly Story ByCredit = Chosen(AgencySelectionFixture.Drawn(Closed(TermsOf(SelectionMode.CreditChoice), 0, 0, 0)));

    private static readonly Story PassedOver = AgencySelectionFixture.Drawn(Closed(TermsOf(SelectionMode.Draw), 0, 0, 0))
        .When(By(2, new RecordContract(Digest.OfUtf8("contract")), Deadline)).When(By(2, new PassOverAgency("逾期未确认"), Deadline.AddDays(20)));

    /// <summary>
    /// An altered calendar for 2026, as a later holiday notice could set it: Saturday 7 March is a make-up working day
    /// for the Spring Festival.
    /// </summary>
    internal static readonly CalendarYear OtherYear = WorkingCalendar.OfRelease.YearOf(2026)! is var year
        ? year with
        {
            OfCentre = true, Source = "测试通知",
            Holidays = [.. year.Holidays.Select(one => one.Zh == "春节" ? one with { Work = one.Work.Add(new DateOnly(2026, 3, 7)) } : one)],
        }
        : null!;

    internal static readonly LawInForce OtherLaw = new(WorkingCalendar.OfRelease.With([OtherYear]), LawInForce.CurrentRules);

    /// <summary>
    /// An agency selection that uses a calendar with an extra working day (<c>OtherYear</c>). The selected agency is
    /// passed over as soon as its deadline expires. Under the built-in calendar, that deadline would not have expired
    /// yet.
    /// </summary>
    private static readonly Story WithOtherCalendar = AgencySelectionFixture.Drawn(Closed(TermsOf(SelectionMode.Draw), 0, 0, 0))
        .When(By(2, new RecordContract(Digest.OfUtf8("contract")), Deadline) with { Law = OtherLaw })
        .When(By(2, new PassOverAgency("逾期未确认"), AgencyMarketRulePack.Current.Due("contract", Deadline, OtherLaw.Calendar).NotBefore) with { Law = OtherLaw });

    private static readonly Story Suspended = AgencySelectionFixture.Drawn(Closed(TermsOf(SelectionMode.Draw), 0, 0, 0))
        .When(BySystem(new HoldSelection(1, "测试监〔2026〕3号"), Deadline)).When(BySystem(new ResumeSelection(1), Deadline));

    private static readonly Story Refused = Unpublished.When(By(2, new PublishSelection(TermsOf(SelectionMode.Draw)))).When(By(1, new ReturnSelection("预算超出批复")));

    private static readonly (int Number, string Fault, Story Story, Action<ForgedArchiveBuilder> Apply)[] Cases =
    [
        (13, "SignatureInvalid", ByLot, f => ForgedEvent.Flip(f.First("selection_approved")["signed"]["statement"]!["signatures"]![0]!)),
        (13, "SelectionRoleOther", ByLot, f => f.First("selection_approved").SetActorRole("attestation")),
        (14, "EntryOver", ByLot, f => MoveEntriesPastDeadline(f)),
        (14, "QuoteWrong", ByQuotes, f => f.First("agency_entered").Body!["quote"]!["header"] = "bidseal/1 SM\n"),
        (15, "a different entries_closed", ByLot, f => f.First("entries_closed").Body!["entrants"]![0]!["against"] = "credit_low"),
        (16, "SignatureInvalid", ByLot, f => f.First("round_taken").Body!["step"]!["statement"]!["text"] = "draw-commit/1 SM\n"),
        (17, "seed", ByLot, f => f.First("agencies_drawn").Body!["seed"] = Digest.OfUtf8("chosen").ToString()),
        (18, "QuoteHalfWrong", ByQuotes, f => f.First("quotes_released").Body!["halves"]![0] = "AAAA"),
        (19, "SM3", ByQuotes, f => f.Files[f.Files.Keys.First(path => path.StartsWith("sealed/", StringComparison.Ordinal))][^1] ^= 1),
        (20, "a different quotes_opened", ByQuotes, f => f.First("quotes_opened").Body!["ranking"]![0] = f.First("quotes_opened")["ranking"][1]!.DeepClone()),
        (21, "a different agency_selected", ByQuotes, f => f.First("agency_selected").Body!["price_fen"] = 3_001),
        (21, "ContractNotDue", PassedOver, f => f.First("agency_passed_over").MoveTo("2026-03-05T01:00:00.000Z")),
        (22, "ContractOther", ByLot, f => f.First("contract_confirmed").Body!["document"] = Digest.OfUtf8("other").ToString()),
        (23, "SelectionRoleOther", ByLot, f => f.First("complaint_decided").SetActorRole("organisation")),
        (24, "SelectionReasonNeeded", Refused, f => f.First("selection_failed").Body!["reason"] = ""),
        (25, "last recorded stage is Drawing",
            ByLot, f => f.Events.RemoveRange(
                f.Events.IndexOf(f.First("round_taken")),
                f.Events.Count - f.Events.IndexOf(f.First("round_taken")))),
        (26, "is an unexpected file", ByLot, f => f.Files["sealed/more.bidseal"] = Encoding.UTF8.GetBytes("more")),
        (27, "2026-10-01 is a statutory holiday", WithOtherCalendar, f => f.Files[ArchivePaths.Calendar("2026@c1")] = Encoding.UTF8.GetBytes(
            Encoding.UTF8.GetString(f.Files[ArchivePaths.Calendar("2026@c1")]).Replace("2026-10-01", "2026-10-04", StringComparison.Ordinal))),
        (28, "SelectionStageOther", Suspended, f => f.First("selection_resumed").Body!["stop"] = 2),
        (29, "LetterStepOther", SelectionPrintingRulesTests.Printed, f => f.First("selection_letter_noted").Body!["number"] = 2),
    ];

    public static TheoryData<int> CaseIndexes => [.. Enumerable.Range(0, Cases.Length)];

    [Theory]
    [MemberData(nameof(CaseIndexes))]
    public async Task The_expected_check_is_the_first_to_reject_a_forged_archive(int index)
    {
        var (number, fault, story, apply) = Cases[index];
        var forged = new ForgedArchiveBuilder(Make(story), restricted: false);
        apply(forged);

        var failed = (await Verify(forged.Seal())).First(result => result.IsFailed);

        Assert.True(number == failed.Number, $"expected {number}, failed {failed.Number} {failed.Id}: {failed.Detail}");
        Assert.Contains(fault, failed.Detail, StringComparison.Ordinal);
    }

    /// <summary>The first twelve checks are common to all archives and are tested elsewhere.</summary>
    [Fact]
    public void Every_check_specific_to_selection_archives_is_tested_with_a_forged_archive() =>
        Assert.Equal(SelectionArchiveVerifier.Checks.Skip(12).Select(check => check.Number), Cases.Select(one => one.Number).Distinct());

    [Fact]
    public async Task The_archive_of_every_selection_mode_verifies()
    {
        var direct = Open(TermsOf(SelectionMode.Direct)).When(BySystem(new CloseEntries([Standing(1)]), Monday));
        Story[] stories =
        [
            ByQuotes, ByLot, PassedOver, Refused, Suspended, direct, ByCredit, ByMean, Closed(TermsOf(SelectionMode.Draw), 0, 0),
            SelectionPrintingRulesTests.Printed, SelectionResponseTests.Replaced,
        ];
        foreach (var story in stories)
        {
            Assert.All(await Verify(Make(story).Public), result => Assert.False(result.IsFailed, $"{result.Number} {result.Id}: {result.Detail}"));
        }
    }

    [Fact]
    public async Task An_archive_verifies_when_an_agency_sealed_text_that_is_not_a_quote()
    {
        var story = Enumerable.Range(1, 3).Aggregate(Open(TermsOf(SelectionMode.LowestQuote)), (before, n) => before.When(Agency(n, Entry(before.State, n, n * 1_000))));
        story = story.When(Agency(4, new EnterSelection(TestParticipants.Bidders[3].Pem, Standing(4), Quote(story.State, 4, 4_000, content: "not a quote"))));
        story = Opened(story.When(BySystem(new CloseEntries([.. story.State.Entries.Values.Select(entry => entry.Standing)]), Deadline)));

        Assert.Single(story.State.Quotes!.Quotes, quote => quote.Statement is null);
        Assert.DoesNotContain(await Verify(Make(story).Public), result => result.IsFailed);
    }

    [Fact]
    public async Task An_archive_is_verified_with_its_own_calendars_and_differences_are_reported()
    {
        var calendarCheck = (await Verify(Make(WithOtherCalendar).Public)).Single(result => result.Id == "calendars");

        Assert.Equal(CheckOutcome.Held, calendarCheck.Outcome);
        Assert.Contains("2026@c1 differs from this program's calendar: 2026-03-07 is a working day; its source is given as 测试通知", calendarCheck.Detail, StringComparison.Ordinal);
        Assert.Contains("2027@1 matches this program's calendar", calendarCheck.Detail, StringComparison.Ordinal);
        Assert.True(AgencyMarketRulePack.Current.Due("contract", Deadline).NotBefore > WithOtherCalendar.Events[^1].At);
    }

    private static Story Chosen(Story listed) => listed.When(By(2, new ChooseAgency(listed.State.Waiting[0], "业绩较多"), Deadline));

    private static void MoveEntriesPastDeadline(ForgedArchiveBuilder forged)
    {
        foreach (var one in forged.Events.Where(one => one.Line["type"]!.GetValue<string>() == "agency_entered"))
        {
            one.MoveTo("2026-03-05T01:00:00.000Z");
        }
    }

    private static Story CompleteService(Story drawn)
    {
        var (agency, document) = (TestParticipants.Bidders.IndexOf(TestParticipants.Bidders.Single(one => one.Party == drawn.State.Selected!.Party)) + 1, Digest.OfUtf8("contract"));
        return new[]
        {
            Agency(agency, new MakeComplaint("程序有误"), Deadline), By(3, new DecideComplaint(1, false, "不属实"), Deadline), By(2, new RecordContract(document), Deadline),
            Agency(agency, new ConfirmContract(document), Deadline), Agency(agency, new ReportService(), Deadline),
            By(2, new RateService(new Grains.Agencies.AgencyRating(5, 5, 5)), Deadline),
        }.Aggregate(drawn, (story, act) => story.When(act));
    }

    internal static ArchivesWithKeys Make(Story story)
    {
        var zip = TestArchiveWriter.Write(
            new RecordHead(RecordSubject.Selection, "S1"), StreamId.Of(SelectionGrain.Kind, "S1"), story.Events, restricted: false,
            [TestParticipants.Host, TestParticipants.Officer, TestParticipants.Tenderee, TestParticipants.Supervisor, .. TestParticipants.Bidders],
            _ => story.State.Quotes?.Quotes.Select(quote => (ArchivePaths.Quote(quote.Party.Value), Files[story.State.Entries[quote.Party.Value].Quote!.File])) ?? [],
            OtherYear);
        return new ArchivesWithKeys(zip, zip, TestParticipants.Issuers[0], TestParticipants.CentreKey.SignKey, TestParticipants.LogKey.SignKey);
    }

    private static async Task<List<ArchiveCheckResult>> Verify(byte[] zip)
    {
        using var record = ArchiveKinds.Open(new MemoryStream(zip));
        return await ArchiveVerifier.VerifyAsync(record).ToListAsync();
    }
}
