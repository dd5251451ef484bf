using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>The people of a tender.</summary>
internal static class TenderCast
{
    /// <summary>The experts in the order in which they were drawn.</summary>
    public static readonly Participant[] DrawnExperts =
    [
        .. Enumerable.Range(1, 24).Select(n => Make(
            n switch { 1 => "chair", 2 => "member", _ => $"expert-{n}" }, $"测试专家{n}",
            new($"P{n:00000000000000000}"), Role.Expert)),
    ];

    public static readonly Participant Representative =
        Make("representative", "招标人代表测试", Tenderee.Party, Role.Tenderee);

    public static readonly Participant[] Panel =
        [.. AwardPanelFixture.Staff.Select((one, n) => new Participant($"panel-{n + 1}", one, Role.Tenderee))];

    public static readonly Participant[] Custodians =
        [.. TestParticipants.Custodians.Select((one, n) => new Participant($"custodian-{n + 1}", one, Role.Custodian))];

    public static readonly Participant[] Parties =
    [
        Tenderee, Agency, Reception, Host, Witness, Supervisor, OtherBureau, Cashier, Accountant, .. Custodians,
        .. Bidders,
    ];

    public static readonly Participant[] Everybody = [.. Parties, .. DrawnExperts, Representative, .. Panel];

    public static readonly Participant[] Deviants =
    [
        Tenderee, Agency, Reception, Host, Witness, Cashier, Bidders[0], Bidders[1], DrawnExperts[0], DrawnExperts[1],
        Representative, Panel[0], Custodians[0], OtherBureau, Supervisor,
    ];

    public static Participant HolderOf(Digest certificate) => Everybody.First(one => one.Actor.Certificate == certificate);

    public static CommitteeMember MemberOf(Participant one) => new(
        one.Actor.Certificate, one.Party, one.Role == Role.Tenderee ? MemberKind.TendereeRepresentative : MemberKind.Expert,
        null);
}
