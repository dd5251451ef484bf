using System.Data.Common;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Silo.Storage;

namespace Trading.Silo.Tendering.Evaluations;

/// <summary>
/// The table of evaluation committee members' encrypted drafts. It is created at the first save and is excluded from
/// backups.
/// </summary>
internal sealed class MemberDraftTable(IDatabases databases) : IDisposable
{
    public const string Store = "member_drafts";

    private const string OwnerCondition = "tender = @tender and lot = @lot and seat = @seat";

    private static readonly string[] Migrations =
    [
        """
        create table if not exists member_draft (
          tender text not null, lot text not null, seat text not null, version integer not null, content text not null,
          primary key (tender, lot, seat))
        """,
    ];

    private readonly Lazy<Database> _database = new(() => databases.Open(Store, Migrations), LazyThreadSafetyMode.PublicationOnly);

    public async Task<MemberDraft> Read(DraftOwner owner) =>
        await Exists() ? await _database.Value.ReadAsync(connection => Read(connection, owner)) : new(0, null);

    public Task<MemberDraftAnswer> Save(DraftOwner owner, long version, string content) => _database.Value.WriteAsync(async connection =>
    {
        var changed = await connection.RunAsync(
            version == 0
                ? "insert into member_draft (tender, lot, seat, version, content) values (@tender, @lot, @seat, @version + 1, @content) on conflict do nothing"
                : $"update member_draft set version = version + 1, content = @content where {OwnerCondition} and version = @version",
            [.. KeyOf(owner), ("@version", version), ("@content", content)]);
        return changed == 1
            ? new MemberDraftAnswer(true, new MemberDraft(version + 1, null))
            : new MemberDraftAnswer(false, await Read(connection, owner));
    });

    public async Task<List<DraftOwner>> OwnersIn(TenderId tender) =>
        !await Exists() ? [] : await _database.Value.ReadAsync(connection => connection.ReadRowsAsync(
            "select lot, seat from member_draft where tender = @tender",
            row => new DraftOwner(tender, LotId.Create(row.GetString(0)), row.GetString(1)),
            ("@tender", tender.Value)));

    public Task Delete(DraftOwner owner) => _database.Value.WriteAsync(connection => connection.RunAsync(
        $"delete from member_draft where {OwnerCondition}", KeyOf(owner)));

    public void Dispose()
    {
        if (_database.IsValueCreated)
        {
            _database.Value.Close();
        }
    }

    private async Task<bool> Exists() => _database.IsValueCreated || await databases.ExistsAsync(Store);

    private static async Task<MemberDraft> Read(DbConnection connection, DraftOwner owner) => await connection.ReadRowAsync(
        $"select version, content from member_draft where {OwnerCondition}",
        row => new MemberDraft(row.GetInt64(0), row.GetString(1)),
        KeyOf(owner))
        ?? new(0, null);

    private static (string, object?)[] KeyOf(DraftOwner owner) => [("@tender", owner.Tender.Value), ("@lot", owner.Lot.Value), ("@seat", owner.Seat)];
}

/// <summary>Identifies the committee member who owns a draft.</summary>
/// <param name="Seat">A pseudonym of the member, because a committee's names are secret.</param>
internal sealed record DraftOwner(TenderId Tender, LotId Lot, string Seat);
