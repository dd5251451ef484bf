using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Web.Identity;

namespace Trading.Web.Components;

/// <summary>A party's next step in the three rounds of a draw, whatever is drawn: what its card shows, and what its script needs.</summary>
/// <param name="Key">Of the card; the ids of its fields begin with it.</param>
/// <param name="Command">The act it is done by.</param>
/// <param name="OthersMayActAt">From when a party that does nothing may be said to withhold.</param>
/// <param name="Keepers">Whose encryption certificates may take part, by the party's number.</param>
internal sealed record DrawStep(
    string Key, string Command, string DrawId, Role Role, int Needed, ImmutableArray<DrawParticipant> Parties, DateTimeOffset? OthersMayActAt,
    ImmutableDictionary<int, ImmutableArray<Keeper>> Keepers)
{
    /// <summary>The acts of the three rounds.</summary>
    public static readonly ActTable Tasks = new(
    [
        new("commit_secret", "参加抽取", "参加抽取", "只需点一次：三方都参加之后，本页自动完成抽取。请保持本页打开。"),
        new("hand_in_envelope", "抽取进行中", "继续抽取", "本页自动办理；任何一方都不能预知或者左右结果。"),
        new("reveal_secret", "抽取进行中", "继续抽取", "本页自动办理；任何一方都不能预知或者左右结果。"),
        new("recover_secret", "有一方没有完成抽取", "代为完成", "只在联系不上对方时使用。"),
    ]);

    public DrawParticipant Own => Parties[DrawParties.NumberOf(Role) - 1];

    public IEnumerable<DrawParticipant> Others => Parties.Where(party => party.Number != Own.Number);

    /// <summary>commit, envelope, reveal or recover.</summary>
    public string Round => RoundOf(Command)!;

    /// <summary>The command of round 1, which round 2 repeats if it must correct the envelope's recipients.</summary>
    public string CommitCommand => Command.Contains("_draw", StringComparison.Ordinal) ? "commit_draw" : "commit_secret";

    /// <summary>Returns a party's encryption certificate, or its likeliest one before it has joined; null if it has none.</summary>
    public string? CertificateOf(DrawParticipant party) =>
        party.EncryptionCertificate ?? Keepers.GetValueOrDefault(party.Number, []).FirstOrDefault()?.Certificate.ToPem();

    /// <summary>Changes with whatever the card shows of the others.</summary>
    public string Print => string.Join(' ', Parties.Select(party =>
        $"{party.EncryptionCertificate is null}{party.Envelope is null}{party.HasRevealed}{party.OpenedBy.Length}").Append($"{DrawId} {OthersMayActAt:O}"));

    /// <summary>The round an act belongs to; null for acts of other kinds.</summary>
    public static string? RoundOf(string command) => command switch
    {
        "commit_draw" or "commit_secret" => "commit",
        "hand_in_draw_envelope" or "hand_in_envelope" => "envelope",
        "reveal_draw" or "reveal_secret" => "reveal",
        "recover_draw_reveal" or "recover_secret" => "recover",
        _ => null,
    };

    /// <summary>Which of the person's keys the act takes.</summary>
    public static string KeysFor(string command) => RoundOf(command) switch
    {
        "commit" or "envelope" => "both",
        _ => "encrypt",
    };

    /// <summary>How the record of a draw calls a role.</summary>
    public static string NameOf(Role role) => role switch
    {
        Role.Organisation => "centre",
        Role.Agency => "agency",
        Role.Supervisor => "supervisor",
        _ => "tenderee",
    };

    /// <summary>The parties of a draw by the names of the record.</summary>
    public static string PartyOf(string name) => name switch
    {
        "centre" => "交易中心",
        "tenderee" => "招标人",
        _ => "行政监督部门",
    };
}
