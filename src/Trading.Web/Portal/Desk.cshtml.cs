using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Complaints;
using Trading.Grains.Credit;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Papers;
using Trading.Grains.Parties;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Web.Agencies;
using Trading.Web.Auctions;
using Trading.Web.Calendars;
using Trading.Web.Complaints;
using Trading.Web.Contracts;
using Trading.Web.Deposits;
using Trading.Web.Draws;
using Trading.Web.Following;
using Trading.Web.Frameworks;
using Trading.Web.Identity;
using Trading.Web.Login;
using Trading.Web.Parties;
using Trading.Web.Registrations;
using Trading.Web.Selections;
using Trading.Web.Tasks;

namespace Trading.Web.Portal;

/// <summary>Everything one person can do now, in every role it holds, what is due first on top.</summary>
internal sealed class DeskModel(
    Visitors visitors, RunningTenders running, DeskTasks tasks, OwnDraws draws, OwnSelections selections, OpenAppeals appeals, OwnComplaints complaints, OwnAuctions auctions, OwnContracts contracts, HolidayCards holidays, LotLedgers ledgers, IWaitingPapers papers, ICreditLists credit,
    CentreKeys keys, IWaitingSuccessions successions, People people, IRevocations revocations, FirstSteps first, OwnFrameworks frameworks,
    TimeProvider clock) : PageModel
{
    public Visitor Visitor { get; private set; } = null!;

    public ImmutableArray<DeskTask> Tasks { get; private set; } = [];

    /// <summary>What waits for the person in draws of experts; it is done in their rooms.</summary>
    public ImmutableArray<DrawCard> Draws { get; private set; } = [];

    /// <summary>What waits for the person in selections of agencies; it is done in their rooms.</summary>
    public ImmutableArray<SelectionCard> Selections { get; private set; } = [];

    /// <summary>The person's own auctions; each is acted in from its room.</summary>
    public ImmutableArray<OwnAuction> Auctions { get; private set; } = [];

    /// <summary>The person's contracts; each is performed on its page.</summary>
    public ImmutableArray<OwnContract> Contracts { get; private set; } = [];

    /// <summary>The person's framework agreements; each is acted on from its pages.</summary>
    public FrameworkDuties Frameworks { get; private set; } = FrameworkDuties.None;

    /// <summary>Draws whose reserves are used up, and that wait for a supplementary one.</summary>
    public ImmutableArray<DrawRoom> Supplements { get; private set; } = [];

    /// <summary>Regions in which agencies wait to be reviewed.</summary>
    public ImmutableArray<(string Pool, int Count)> Applications { get; private set; } = [];

    /// <summary>The tenders that this person runs as tenderee or agency, whether or not something is to do in them.</summary>
    public ImmutableArray<RunningTender> Own { get; private set; } = [];

    /// <summary>Lots whose money waits for the finance desk.</summary>
    public ImmutableArray<LotLedger> Ledgers { get; private set; } = [];

    /// <summary>Appeals of experts and agencies that wait for the supervisor.</summary>
    public ImmutableArray<AppealCard> Appeals { get; private set; } = [];

    /// <summary>Cases of complaints in which it is this person's turn.</summary>
    public ImmutableArray<ComplaintRow> Complaints { get; private set; } = [];

    /// <summary>A notice of holidays that is to be entered, or confirmed; null where neither is this person's.</summary>
    public HolidayCard? Holidays { get; private set; }

    /// <summary>企业资料 that wait for reception.</summary>
    public int Papers { get; private set; }

    /// <summary>Lists of public credit that reception loaded before and that are not of today.</summary>
    public ImmutableArray<CreditListLaw> OldLists { get; private set; } = [];

    /// <summary>What waits for an administrator at the two other offices.</summary>
    public OfficeDuties Offices { get; private set; } = null!;

    /// <summary>Certificates that end soon, and that this person can renew.</summary>
    public ImmutableArray<EndingCertificateCard> Ending { get; private set; } = [];

    /// <summary>New keys that wait for an office of this person.</summary>
    public int Successions { get; private set; }

    /// <summary>Addresses that have given no list of revoked certificates for too long; for administrators.</summary>
    public ImmutableArray<RevocationListMissed> MissedLists { get; private set; } = [];

    /// <summary>What a new centre still needs of an administrator.</summary>
    public ImmutableArray<FirstStep> First { get; private set; } = [];

    /// <summary>How many things wait.</summary>
    public int Waiting => MissedLists.Length + Ending.Length + (Successions > 0 ? 1 : 0) + Offices.Count + (Holidays is null ? 0 : 1) + (Papers > 0 ? 1 : 0) + (OldLists.IsEmpty ? 0 : 1) + Draws.Length + Calls.Count(calls => calls.Waiting.Length + calls.ToRemind.Length + calls.ToDismiss.Length > 0) + Supplements.Length + Selections.Length + Applications.Length + Appeals.Length + Complaints.Length + Ledgers.Length + Auctions.Count(own => own.Waits is not null) + Frameworks.Count + Contracts.Sum(own => own.Tasks.Length) + Tasks.Count(task => !task.IsOptional);

    /// <summary>Experts to be called.</summary>
    public ImmutableArray<DrawCalls> Calls { get; private set; } = [];

    public DateTimeOffset Now { get; private set; }

    /// <summary>Which keys the page asks for; null where nothing here is signed or opened.</summary>
    public string? Keys => DeskTask.KeysOf(Tasks);

    public async Task OnGetAsync(CancellationToken cancellation)
    {
        Visitor = (await visitors.Find())!;
        Now = clock.GetUtcNow();
        Offices = OfficeDuties.Of(Visitor, Now);
        Ending = EndingCertificateCard.Of(Visitor, keys, Now);
        MissedLists = RoleRules.Offices.Any(Visitor.Is) ? await revocations.Overdue() : [];
        Successions = (await SuccessionApi.Waiting(successions, people, Visitor.Roles, Now, cancellation)).Length;
        First = await first.Of(Visitor, Now, cancellation);
        Own =
        [
            .. running.All.Where(tender => (Visitor.Is(Role.Tenderee) && tender.Tenderee == Visitor.Id)
                || (Visitor.Is(Role.Agency) && tender.Agency == Visitor.Id)),
        ];
        var found = ImmutableArray.CreateBuilder<DeskTask>();
        foreach (var tender in running.All)
        {
            found.AddRange(await tasks.Of(Visitor, tender.Id, tender.Name, cancellation));
        }

        (Draws, Supplements, Calls) = (await draws.Of(Visitor), draws.ToSupplement(Visitor), await draws.CallsOf(Visitor));
        (Selections, Applications) = (await selections.Of(Visitor), await selections.ToReview(Visitor));
        Auctions = await auctions.Of(Visitor);
        Contracts = await contracts.Of(Visitor);
        Frameworks = await frameworks.Of(Visitor);
        Appeals = await appeals.Of(Visitor);
        Complaints = [.. complaints.Of(Visitor).Where(one => one.Row.IsWaiting).Select(one => one.Row)];
        Ledgers = Visitor.Is(Role.Finance) ? [.. (await ledgers.All()).Where(one => Visitor.As(Role.Finance).Serves(one.Centre) && one.Waits is not (LedgerWait.Nothing or LedgerWait.Deadline))] : [];
        Holidays = await holidays.Of(Visitor);
        Papers = Visitor.Is(Role.Reception) ? papers.Companies.Sum(one => one.Count) : 0;
        OldLists = Visitor.Is(CreditBookRules.Loads)
            ? [.. credit.Book.Lists.Values.Where(list => list.Taken != BeijingDay.Of(Now)).Select(list => CreditPack.Current.List(list.List)).OfType<CreditListLaw>()] : [];
        Tasks =
        [
            .. found.OrderBy(task => task.IsOptional)
                .ThenBy(task => task.Task.Due ?? DateTimeOffset.MaxValue)
                .ThenBy(task => task.Key, StringComparer.Ordinal),
        ];
    }
}
