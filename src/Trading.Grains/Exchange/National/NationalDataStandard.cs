using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Law;

namespace Trading.Grains.National;

/// <summary>A data set (table) defined by the national data standard.</summary>
/// <param name="Id">The name that identifies the data set in messages.</param>
/// <param name="Domain">
/// The data set's domain: <c>works</c>, <c>procurement</c> or <c>sales</c>. The domain determines which common fields
/// every row has.
/// </param>
/// <param name="Table">The data set's table number in the national standard.</param>
/// <param name="After">
/// The parent data sets, which must be sent first. The receiving platform refuses a row whose parent rows it does not
/// have.
/// </param>
/// <param name="OneOf">Fields of which exactly one is filled in.</param>
/// <param name="Together">Fields that are filled in together, or not at all.</param>
public sealed record NationalDataSet(
    string Id, string Domain, int Table, string Zh, string En, ImmutableArray<DataSetField> Fields, ImmutableArray<string>? After = null,
    ImmutableArray<ImmutableArray<string>>? OneOf = null, ImmutableArray<ImmutableArray<string>>? Together = null);

/// <summary>
/// 公共资源交易平台系统数据规范: the national data standard's rules, loaded from <c>sets</c>. Senders and receivers
/// validate messages against them.
/// </summary>
/// <param name="MostYuan">The maximum amount. A higher one indicates a wrong unit.</param>
public sealed record NationalDataStandard(
    string Source, decimal MostYuan, ImmutableDictionary<string, ImmutableArray<DataSetField>> Common,
    ImmutableDictionary<string, ImmutableSortedDictionary<string, string>> Codes, ImmutableArray<NationalDataSet> Sets)
{
    /// <summary>
    /// The name of the code list of transaction classes. Unlike the other code lists, its values come from
    /// <c>TransactionClass</c>, because deal codes are also built from them.
    /// </summary>
    private const string DealClasses = "deal_class";

    private readonly FrozenDictionary<string, NationalDataSet> _byId = Sets.ToFrozenDictionary(set => set.Id);

    /// <summary>Version 2.0 (2018) of the national data standard.</summary>
    public static NationalDataStandard V2 { get; } = Read("national-2018").With(Read("national-2018-sales"));

    /// <summary>
    /// The fields of the national standard whose values staff enter by hand for an auction. A field that occurs in
    /// several data sets is listed once.
    /// </summary>
    [JsonIgnore]
    public IEnumerable<DataSetField> Stated => Sets.SelectMany(set => set.Fields).Where(one => one.IsStated).DistinctBy(one => one.Name);

    /// <summary>Returns the data set with this id, or null.</summary>
    public NationalDataSet? Find(string id) => _byId.GetValueOrDefault(id);

    /// <summary>Returns all of a row's violations of the standard.</summary>
    /// <param name="values">Values by field name. Empty values count as missing.</param>
    public ImmutableArray<DataFieldError> Validate(NationalDataSet set, IReadOnlyDictionary<string, string> values)
    {
        var fields = set.Fields.AddRange(Common[set.Domain]).ToDictionary(field => field.Name);
        bool Has(string name) => !string.IsNullOrWhiteSpace(values.GetValueOrDefault(name));
        return
        [
            .. values.Keys.Where(name => !fields.ContainsKey(name)).Select(name => new DataFieldError(new DataSetField(name, "", name), FieldRule.Unknown)),
            .. fields.Values.Select(field =>
                !Has(field.Name)
                    ? field.IsNeeded ? new DataFieldError(field, FieldRule.Missing) : null
                    : field.Validate(values[field.Name], this))
                .OfType<DataFieldError>(),
            .. from names in set.OneOf ?? []
               where names.Count(Has) != 1
               select new DataFieldError(fields[names[0]], FieldRule.OneOf, Expected: string.Join(", ", names[1..])),
            .. from names in set.Together ?? []
               where names.Any(Has) && !names.All(Has)
               select new DataFieldError(fields[names.First(name => !Has(name))], FieldRule.Together, Expected: string.Join(", ", names.Where(Has))),
        ];
    }

    private static NationalDataStandard Read(string name) => LawJson.Read<NationalDataStandard>(LawJson.ReadEmbedded("exchange", name)
        ?? throw new InvalidOperationException($"The data sets law/exchange/{name}.json are not in the assembly."));

    /// <summary>
    /// Returns this part of the data standard merged with another part. The other part may refer to the code lists
    /// defined in this one.
    /// </summary>
    private NationalDataStandard With(NationalDataStandard part) =>
        new(Source, MostYuan, Common.AddRange(part.Common), Codes.AddRange(part.Codes), Sets.AddRange(part.Sets));

    internal bool IsCode(string list, string code) => list == DealClasses ? TransactionClass.Find(code) is not null : Codes[list].ContainsKey(code);

    internal string NamesOf(string list) => string.Join("、", list == DealClasses
        ? TransactionClass.All.Select(one => one.Code) : Codes[list].Select(code => $"{code.Key} {code.Value}"));
}
