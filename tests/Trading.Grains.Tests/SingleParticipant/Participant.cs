using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>One person in one role, under the name that sequences use.</summary>
internal sealed class Participant(string name, TestPerson person, Role role)
{
    public static readonly Participant Tenderee = new("tenderee", TestParticipants.Tenderee, Role.Tenderee);
    public static readonly Participant Agency = Make("agency", "代理测试", TestParticipants.AgencyCode, Role.Agency);
    public static readonly Participant Reception = new("reception", TestParticipants.Reception, Role.Reception);
    public static readonly Participant Host = new("host", TestParticipants.Host, Role.Organisation);
    public static readonly Participant Witness = new("witness", TestParticipants.Officer, Role.Attestation);
    public static readonly Participant Cashier = Make("cashier", "出纳测试", TestParticipants.Centre, Role.Finance);
    public static readonly Participant Accountant = Make("accountant", "会计测试", TestParticipants.Centre, Role.Finance);
    public static readonly Participant Supervisor = new("supervisor", TestParticipants.Supervisor, Role.Supervisor);

    public static readonly Participant Notifier = new("notifier", TestParticipants.Reception, Role.Notifier);

    public static readonly Participant OtherBureau =
        Make("other-bureau", "他局测试", TestParticipants.Code(5), Role.Supervisor);

    /// <summary>The bidders A to D.</summary>
    public static readonly Participant[] Bidders =
        [.. "ABCD".Select((letter, n) => new Participant($"{letter}", TestParticipants.Bidders[n], Role.Bidder))];

    /// <summary>
    /// A colleague in each of the centre's departments, who does what a deviating officer leaves undone.
    /// </summary>
    public static readonly Participant[] StandIns =
    [
        .. new[] { Role.Reception, Role.Organisation, Role.Attestation, Role.Finance, Role.Notifier }
            .Select((role, n) => Make("stand-in", $"替岗{n + 1}测试", TestParticipants.Centre, role)),
    ];

    public string Name => name;

    public TestPerson Person => person;

    public Role Role => role;

    /// <summary>Whether the participant sits on a committee or an award panel.</summary>
    public bool IsMember => role == Role.Expert || (role == Role.Tenderee && this != Tenderee);

    public PartyId Party => person.Party;

    public Actor Actor { get; } = person.As(role);

    public static Participant Make(string name, string holder, PartyId party, Role role) =>
        new(name, TestParticipants.Make(holder, party, isNatural: role == Role.Expert), role);

    public static Participant? BidderOf(PartyId? party) => Array.Find(Bidders, bidder => bidder.Party == party);

    public override string ToString() => name;
}
