using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation.Printing;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Collects the documents for a lot's dossier and notes which required items are missing. The output is deterministic,
/// so documents that are already filed can be recognised and left out of a supplement.
/// </summary>
/// <param name="names">The parties' display names.</param>
public sealed class DossierDocumentCollector(Tender tender, LotId lot, IReadOnlyDictionary<PartyId, string> names)
{
    /// <summary>The responsible party (责任者) for generated documents.</summary>
    public const string Centre = "交易中心";

    private readonly List<DossierDocument> _documents = [];
    private readonly HashSet<DossierGap> _missing = [];

    public Tender Tender => tender;

    public Lot Lot => tender.Lots[lot];

    /// <summary>The collected documents without duplicates, ordered by folder and date.</summary>
    public IEnumerable<DossierDocument> Papers =>
        _documents.DistinctBy(document => (document.Folder, document.Title, document.Sm3))
            .OrderBy(document => document.Folder)
            .ThenBy(document => document.Day);

    public ImmutableArray<DossierGap> Missing => [.. DossierGaps.All.Where(_missing.Contains)];

    /// <summary>The header table of every generated document, which names the tender and the lot.</summary>
    public TextTable Head => Facts(null, ("项目", $"{tender.Registration!.Name}（{tender.Id}）"), ("标段", $"{Lot.Plan.Name}（{lot}）"));

    /// <summary>Builds a table of labels and values, omitting labels whose value is empty.</summary>
    public static TextTable Facts(string? heading, params IEnumerable<(string Label, string? Value)> facts) =>
        new(heading, [], [.. facts.Where(fact => !string.IsNullOrEmpty(fact.Value)).Select(fact => new[] { fact.Label, fact.Value! })]);

    /// <summary>Formats a time in Beijing time; empty for null.</summary>
    public static string Time(DateTimeOffset? at) => at?.ToOffset(BeijingDay.Offset).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture) ?? "";

    /// <summary>Formats a date; empty for null.</summary>
    public static string Day(DateOnly? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture) ?? "";

    public static string Number(long number) => number.ToString(CultureInfo.InvariantCulture);

    public static string RoleOf(Role role) => role switch
    {
        Role.Reception => "交易中心受理",
        Role.Organisation => "交易中心组织",
        Role.Attestation => "交易中心见证",
        Role.Tenderee => "招标人",
        Role.Agency => "招标代理机构",
        Role.Bidder => "投标人",
        Role.Expert => "评标专家",
        Role.Custodian => "保管人",
        Role.Supervisor => "行政监督部门",
        Role.Auditor => "审计人员",
        Role.Platform => "平台",
        Role.Public => "公众",
        _ => Centre,
    };

    public string NameOf(PartyId party) => names.GetValueOrDefault(party, party.Value);

    /// <summary>
    /// Describes who performed an action, by role and party name. The platform, and potential bidders whose identity is
    /// withheld, are described by role only.
    /// </summary>
    public string DescribeActor(Actor actor) =>
        actor.Role == Role.Platform || actor == Actor.Withheld
            ? RoleOf(actor.Role)
            : $"{RoleOf(actor.Role)}：{NameOf(actor.Party)}";

    /// <summary>Adds a required item to the dossier's list of missing items, if <c>isMissing</c> is true.</summary>
    public void AddGapIfMissing(DossierGap gap, bool isMissing = true) => _missing.UnionWith(isMissing ? [gap] : []);

    /// <summary>Adds a file from the document store.</summary>
    /// <param name="name">The original file name with any extension, or null.</param>
    public void AddFile(DossierFolder folder, string?[] title, string? name, Digest document, DateTimeOffset at, string maker)
    {
        var (stem, extension) = DossierPaths.Split(name ?? "");
        _documents.Add(new DossierDocument(folder, DossierPaths.Title([.. title, stem]), BeijingDay.Of(at), maker, document, extension));
    }

    /// <summary>Adds a file from memory.</summary>
    public void AddBytes(DossierFolder folder, string?[] title, string extension, byte[] bytes, DateTimeOffset at) =>
        _documents.Add(new DossierDocument(folder, DossierPaths.Title(title), BeijingDay.Of(at), Centre, Digest.Of(bytes), extension) { Bytes = bytes });

    /// <summary>Adds a document generated from tables, together with an XML file of the same data.</summary>
    /// <param name="data">The JSON of the events from which the document was generated.</param>
    public void AddSheet(DossierFolder folder, string?[] title, DateTimeOffset at, string maker, IEnumerable<TextTable> tables, params IEnumerable<string> data)
    {
        var (name, all) = (DossierPaths.Title(title), tables.Prepend(Head).Where(table => !table.Rows.IsEmpty).ToImmutableArray());
        var xml = DossierXml.OfSheet(name, all, data);
        _documents.Add(new DossierDocument(folder, name, BeijingDay.Of(at), maker, Digest.Of(xml), "xml") { Bytes = xml, Tables = all });
    }
}
