namespace Trading.Silo.Journal;

/// <summary>
/// The journal's database schema. Table <c>event</c> is the system of record, <c>command</c> stores command results,
/// and <c>data_key</c> holds a key check value. Public event bodies are text (UTF-8 bytes in PostgreSQL); other bodies
/// and all results are encrypted. Commands are stored in arrival order with a separate index on their random ids, so
/// their rows never move.
/// </summary>
internal static class JournalSchema
{
    public static readonly string[] Migrations =
    [
        """
        create table if not exists event (
          position integer primary key,
          stream text not null,
          version integer not null,
          type text not null,
          recorded_at integer not null,
          previous blob not null,
          visibility integer not null,
          begins_opening integer not null,
          body blob not null,
          private blob,
          private_sm3 blob,
          salt blob not null,
          unique (stream, version));
        create index if not exists event_opening on event (stream, position) where begins_opening = 1;
        create table if not exists command (
          stream text not null,
          command_id text not null,
          content_digest blob not null,
          answer blob not null,
          primary key (stream, command_id));
        create table if not exists data_key (id integer primary key check (id = 1), word blob not null);
        """,
        "create index if not exists event_recorded on event (recorded_at)",
        """
        create table if not exists recovery_point (
          id integer primary key check (id = 1), complete_until integer not null, restored_position integer)
        """,
    ];

    public const string LastPositionSql = "select max(position) from event";

    public const string CommandColumns = "stream, command_id, content_digest, answer";

    public const string Columns =
        "position, stream, version, type, recorded_at, previous, visibility, begins_opening, body, private, private_sm3, salt";
}
