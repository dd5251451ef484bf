using Trading.Proofs.Primitives;

namespace Trading.Grains.Records;

/// <summary>Where things stand in a record's zip (docs/spec/sealing.md G).</summary>
public static class RecordPaths
{
    /// <summary>record/1, signed by the centre: the form, the tender, the last event and every other file with size and SM3.</summary>
    public const string Manifest = "record.txt";

    /// <summary>The paths of attachments that the centre no longer had, one per line. Absent from a complete archive.</summary>
    public const string Missing = "missing.txt";

    /// <summary>One event a line.</summary>
    public const string Events = "events.jsonl";

    /// <summary>The signed checkpoint the proofs lead to.</summary>
    public const string Checkpoint = "log/checkpoint.txt";

    /// <summary>The log's key.</summary>
    public const string LogKey = "log/key.txt";

    /// <summary>Keys that signed the log before the present one, one a line; not where there was none.</summary>
    public const string FormerLogKeys = "log/former-keys.txt";

    /// <summary>Time stamps over checkpoints of the log, one a line; not in records from before there were any.</summary>
    public const string Stamps = "log/stamps.jsonl";

    /// <summary>One inclusion proof a line, in the order of the events.</summary>
    public const string Proofs = "log/proofs.jsonl";

    /// <summary>Where the certificates of everybody who signed stand, and their issuers.</summary>
    public const string Certificates = "certificates/";

    /// <summary>Where the issuers' certificates stand.</summary>
    public const string Issuers = "issuers/";

    /// <summary>Where the statements stand by which people went on with new keys.</summary>
    public const string Successions = "successions/";

    /// <summary>承继: the recorded changes by which companies go on under other codes, one event a line; not where nobody acted by one.</summary>
    public const string Changes = "changes/events.jsonl";

    /// <summary>Where these stand in the log, one inclusion proof a line.</summary>
    public const string ChangeProofs = "changes/proofs.jsonl";

    /// <summary>投诉处理决定: events of complaints about the tender, one a line; not where no decision was published.</summary>
    public const string Rulings = "rulings/events.jsonl";

    /// <summary>Where these stand in the log, one inclusion proof a line.</summary>
    public const string RulingProofs = "rulings/proofs.jsonl";

    /// <summary>Where the CAs' lists of revoked certificates stand; not in records from before there were any.</summary>
    public const string Revocations = "revocations/";

    /// <summary>Since when each of them was in force, one a line.</summary>
    public const string RevocationLists = Revocations + "lists.jsonl";

    /// <summary>The sealed list of a draw's names.</summary>
    public const string SealedNames = "sealed/names.bidseal";

    /// <summary>What was in it, once it is open: the names, in the restricted form alone.</summary>
    public const string Names = "opened/names.json";

    /// <summary>The private parts of events that a record shows, one a line: the signed offers of an auction that is over.</summary>
    public const string PrivateParts = "opened/private.jsonl";

    /// <summary>The calendar of a year by which acts were decided, by its version such as <c>2028@c1</c>.</summary>
    public static string Calendar(string year) => $"calendars/{year.Replace('@', '-')}.json";

    public static string Issuer(Digest id) => $"{Issuers}{id}.pem";

    public static string Certificate(Digest id) => $"{Certificates}{id}.pem";

    /// <summary>密钥接替: how a key that acted came to be its person's, by the new key.</summary>
    public static string Succession(Digest successor) => $"{Successions}{successor}.txt";

    public static string Revocation(Digest list) => $"{Revocations}{list}.crl";

    public static string Document(Digest digest) => $"documents/{digest}";

    public static string Sealed(string lot, string bidder, string part) => $"sealed/{lot}/{bidder}.{part}.bidseal";

    /// <summary>What a keeper of a draw's list released to open it, base64.</summary>
    public static string Half(int keeper) => $"released/{keeper}.txt";

    /// <summary>The sealed quote of an agency.</summary>
    public static string Quote(string agency) => $"sealed/{agency}.bidseal";

    /// <summary>A sealed price of an auction; 0 is the seller's reserve price, and else the bidder's number.</summary>
    public static string Price(int number) => string.Create(System.Globalization.CultureInfo.InvariantCulture, $"sealed/{number}.bidseal");

    public static string Opened(string lot, string bidder, string part) => $"opened/{lot}/{bidder}.{part}";

    /// <summary>A sealed official document, by its id in the tender or auction.</summary>
    public static string Issued(string id) => $"issued/{id}.pdf";
}
