using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Rounds;

/// <summary>
/// The three parties of every draw: the trading centre (交易中心), the tenderee (招标人) and the supervising authority (监督部门).
/// No two of them together can control the result.
/// </summary>
public static class DrawParties
{
    /// <summary>The roles that take part in a random draw. The tenderee and its agency count as one party.</summary>
    public static readonly ImmutableArray<Role> Roles = [Role.Organisation, Role.Tenderee, Role.Agency, Role.Supervisor];

    /// <summary>The parties' names as written in the draw record, in order of party number (1 to 3).</summary>
    public static readonly ImmutableArray<string> Names = ["centre", "tenderee", "supervisor"];

    /// <summary>
    /// The number of shares needed to recover an unrevealed secret: one from each of the other parties.
    /// </summary>
    public static readonly int Needed = Names.Length - 1;

    /// <summary>The party's number in a draw, 0 for a role that does not draw.</summary>
    public static int NumberOf(Role role) => role switch
    {
        Role.Organisation => 1,
        Role.Tenderee or Role.Agency => 2,
        Role.Supervisor => 3,
        _ => 0,
    };

    [Obsolete("Use DrawRoleOf.")]
    public static DrawRole WordOf(Role role) => DrawRoleOf(role);

    /// <summary>Converts a user's role to the corresponding role in the record of a random draw.</summary>
    public static DrawRole DrawRoleOf(Role role) => role switch
    {
        Role.Organisation => DrawRole.Centre,
        Role.Agency => DrawRole.Agency,
        Role.Supervisor => DrawRole.Supervisor,
        _ => DrawRole.Tenderee,
    };
}
