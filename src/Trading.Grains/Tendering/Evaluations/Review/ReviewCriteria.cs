using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Builds the list of requirements that bids are reviewed against, from the law, the tender documents and the notice.
/// Reviewers sign this list, and replay builds it again. Any change to its ids, order or Chinese wording therefore
/// needs a new rules revision.
/// </summary>
public static partial class ReviewCriteria
{
    internal const string ReservationRow = "terms:reservation";

    /// <summary>
    /// The maximum number of review rows made from the qualification requirements in the tender notice. Any further
    /// requirements are merged into the last row.
    /// </summary>
    private const int MaximumQualifications = 100;

    private static readonly string[] DurationWords = ["工期", "交货期", "供货期", "服务期"];

    /// <summary>
    /// Search terms for the credentials that all bids call by the same name: the work safety licence, the business
    /// licence and the registered constructor's certificate.
    /// </summary>
    private static readonly string[] Certificates = ["安全生产许可证", "营业执照", "建造师"];

    /// <summary>Keywords for finding the section of a bid that addresses a requirement, most specific first.</summary>
    private static readonly string[] Topics = [.. Certificates, "业绩", "资质", "财务", "社保", "授权", "保证金", .. DurationWords, "有效期", "质量"];

    private static readonly Dictionary<string, (string Zh, string En, string Find, string? Check)> Statutory = new()
    {
        ["law.bond"] = ("已按规定提交投标保证金", "The deposit was provided as required", "保证金", ReviewCheckKinds.Deposit),
        ["law.signed"] = ("已按要求签字、盖章", "The bid is signed and sealed as required", "投标函", null),
        ["law.consortium"] = ("联合体投标的，附有共同投标协议", "A consortium has submitted its agreement", "联合体", ReviewCheckKinds.Consortium),
        ["law.several"] = ("投标文件和报价唯一（要求备选投标的除外）", "There is one bid and one price, unless alternatives were invited", "投标函", null),
        ["law.qualification"] = ("具备法定及招标文件规定的其他资格条件", "The bidder meets the statutory and other qualifications", "营业执照", null),
        ["law.credit"] = ("信用记录符合要求", "The bidder's credit record permits it to bid", "信用", ReviewCheckKinds.Credit),
        ["law.price"] = ("报价不超过最高限价和预算", "The price is within the ceiling and the budget", "投标函", ReviewCheckKinds.Ceiling),
        ["law.low_price"] = ("报价正常，或已证明低价的合理性", "The price is normal, or a low price is justified", "报价", ReviewCheckKinds.LowPrice),
        ["law.conditions"] = ("未附加采购人不能接受的条件", "The bid is free of unacceptable conditions", "偏离", null),
        ["law.response"] = ("响应招标文件的实质性要求", "The bid meets the substantive requirements", "清单", ReviewCheckKinds.Bill),
        ["law.correction"] = ("报价无需修正，或已确认修正", "The price needs no correction, or the bidder confirmed it", "清单", ReviewCheckKinds.Correction),
        ["law.unlawful"] = ("依法独立投标，无串通、作假、行贿", "The bid is independent and lawful", "", ReviewCheckKinds.Collusion),
        ["law.collusion"] = ("独立投标，无视为串通的情形", "The bid is independent", "", ReviewCheckKinds.Collusion),
        ["law.deny_supplier"] = (
            "申报小微企业扣除的，声明函有效", "A claimed small-enterprise deduction has a valid declaration", "声明函", ReviewCheckKinds.Declaration),
        ["law.deny_domestic"] = (
            "申报本国产品扣除的，声明函有效", "A claimed domestic-product deduction has a valid declaration", "声明函", ReviewCheckKinds.Declaration),
    };

    /// <summary>
    /// Builds the rows of the review table. Each row is a requirement that a bid must meet, linked to the ground for
    /// rejecting a bid that fails it.
    /// </summary>
    public static ImmutableArray<ReviewRow> Of(ImmutableArray<ReviewGround> grounds, LotTerms terms, NoticeParticulars? notice)
    {
        var rows = grounds.Where(ground => ground.Id != "law.bond" || terms.Bond.Fen > 0).Select(Of).ToList();
        bool Lacks(string check) => rows.All(row => !row.Checks.Contains(check));
        if (Lacks(ReviewCheckKinds.LowPrice))
        {
            rows = rows.ConvertAll(row => row.Id != "law.price" ? row : row with
            {
                Requirement = "报价不低于成本，不超过最高限价", RequirementEn = "The price covers the cost and is within the ceiling",
                Checks = row.Checks.Add(ReviewCheckKinds.LowPrice),
            });
        }

        if (grounds.FirstOrDefault(ground => ground.Id == "law.response") is { } response)
        {
            if (terms.Bond.Fen > 0 && Lacks(ReviewCheckKinds.Deposit))
            {
                rows.Add(Of(response with { Id = "law.bond" }) with { Id = "terms:deposit", Ground = response });
            }

            if (DurationField(terms) is { } field && Lacks(ReviewCheckKinds.Duration))
            {
                rows.Add(new ReviewRow("terms:duration", response, "工期或交付期符合要求")
                {
                    RequirementEn = "The duration is as required", Checks = [ReviewCheckKinds.Duration], Find = TopicOf(field.Label),
                });
            }
        }

        if (grounds.FirstOrDefault(ground => ground.Id == "law.qualification") is { } qualification)
        {
            AddQualifications(rows, qualification, notice?.Qualifications ?? "");
        }

        return
        [
            .. rows.Select(row => row.Checks.Contains(ReviewCheckKinds.Duration) ? row with { Notice = notice?.Period } : row)
                .OrderBy(IsDeduction).ThenBy(IsStarred).ThenBy(row => row.Ground.Kind).ThenBy(row => Statutory.ContainsKey(row.Id)),
        ];
    }

    /// <summary>
    /// Whether failing this requirement only costs the bid a preferential price deduction and leaves the bid valid.
    /// </summary>
    public static bool IsDeduction(ReviewRow row) => row.Checks.Contains(ReviewCheckKinds.Declaration);

    public static bool IsStarred(ReviewRow row) => row.Ground.Zh.Contains('★', StringComparison.Ordinal);

    /// <summary>
    /// Whether the row's requirement comes from the text of the tender documents or notice, rather than being built in.
    /// </summary>
    public static bool IsStated(ReviewRow row) => !Statutory.ContainsKey(row.Id) && !row.Id.StartsWith("terms:", StringComparison.Ordinal);

    /// <summary>Returns the field of the opening list that states the duration, if there is one.</summary>
    public static OpeningListField? DurationField(LotTerms terms) =>
        terms.OpeningList.Fields.FirstOrDefault(field => DurationWords.Any(field.Label.Contains));

    /// <summary>Returns the longest duration in days that a row allows; null if it sets no clear limit.</summary>
    public static int? DaysAllowed(ReviewRow row) =>
        row.Checks.Contains(ReviewCheckKinds.Duration) ? DaysIn(row.Ground.Zh) ?? DaysIn(row.Notice) : null;

    /// <summary>
    /// Whether the duration that a bid offers, as read out at the opening, exceeds the maximum that this review
    /// requirement allows.
    /// </summary>
    public static bool IsTooLong(ReviewRow row, string duration) => DaysOffered(duration) > DaysAllowed(row);

    /// <summary>Whether both the offered duration and the row's limit could be read, and the limit is kept.</summary>
    public static bool IsShortEnough(ReviewRow row, string duration) => DaysOffered(duration) <= DaysAllowed(row);

    /// <summary>
    /// Inserts the row that checks the SME (small and medium enterprise) declaration before the
    /// <c>law.qualification</c> row. Does nothing if that row is absent or the lot is not reserved for SMEs.
    /// </summary>
    internal static ImmutableArray<ReviewRow> WithReservation(ImmutableArray<ReviewRow> rows, SmeReservation? reservation)
    {
        if (reservation is null || rows.FirstOrDefault(row => row.Id == "law.qualification") is not { } other)
        {
            return rows;
        }

        var firms = reservation.Firms == ReservedFor.Sme ? "an SME" : "a small or micro firm";
        var (zh, en) = reservation.SharePercent is { } share
            ? ($"，或者由{reservation.Name}承担不少于 {share}% 的合同份额", $", or gives such firms at least {share}% of the contract") : ("", "");
        return rows.Insert(rows.IndexOf(other), new ReviewRow(ReservationRow, other.Ground, $"声明函有效，属于{reservation.Name}（含监狱企业、残疾人福利性单位）{zh}")
        {
            RequirementEn = $"A valid declaration shows that the bidder counts as {firms}{en}", Find = "声明函",
        });
    }

    /// <summary>
    /// Returns the number of days stated in a text; null if the text states none, several, or a minimum.
    /// </summary>
    internal static int? DaysIn(string? text) =>
        text is not null && !Minimum().IsMatch(text) && Days().Matches(string.Concat(text.Select(HalfWidth))) is [var only]
            ? int.Parse(only.Groups[1].Value, NumberStyles.AllowThousands, CultureInfo.InvariantCulture) : null;

    /// <summary>Returns the name of the first qualification in a text, without its grade; null if it names none.</summary>
    internal static string? QualificationIn(string text)
    {
        if (Certificates.FirstOrDefault(text.Contains) is { } known
            && !text[..text.IndexOf(known, StringComparison.Ordinal)].Contains("资质", StringComparison.Ordinal))
        {
            return known;
        }

        var noun = Noun().Match(text);
        var subject = NameStart().Split(Grade().Replace(text[..noun.Index], ""))[^1];
        if (noun.Value == "资质")
        {
            return subject.Length >= 4 ? subject : null;
        }

        if (noun.Success && subject.Length >= 2)
        {
            return subject + noun.Value;
        }

        return null;
    }

    private static int? DaysOffered(string duration) =>
        int.TryParse(duration, NumberStyles.AllowThousands, CultureInfo.InvariantCulture, out var days)
            ? days
            : DaysIn(duration);

    private static ReviewRow Of(ReviewGround ground)
    {
        if (Statutory.TryGetValue(ground.Id, out var known))
        {
            return new ReviewRow(ground.Id, ground, known.Zh)
            {
                RequirementEn = known.En,
                Find = known.Find,
                Checks = known.Check is null ? [] : [known.Check]
            };
        }

        string[] CheckIfMentioned(string check, params string[] words) => words.Any(ground.Zh.Contains) ? [check] : [];
        var isQualification = ground.Kind == GroundKind.Qualification;
        var row = new ReviewRow(ground.Id, ground, ground.Requirement ?? $"不存在以下情形：{ground.Zh}")
        {
            RequirementEn = ground.Requirement is null && ground.En is { } fault ? $"This does not apply: {fault}" : ground.RequirementEn,
            Find = TopicOf(ground.Requirement ?? ground.Zh),
            Checks =
            [
                .. CheckIfMentioned(ReviewCheckKinds.Deposit, "投标保证金", "投标担保"), .. CheckIfMentioned(ReviewCheckKinds.Ceiling, "限价", "控制价"),
                .. isQualification ? [] : CheckIfMentioned(ReviewCheckKinds.Duration, DurationWords),
            ],
        };
        return isQualification ? WithSearchTerm(row, ground.Requirement ?? ground.Zh) : row;
    }

    private static ReviewRow WithSearchTerm(ReviewRow row, string text) => QualificationIn(text) is { } name
        ? row with { Find = name, Checks = row.Checks.Add(ReviewCheckKinds.Search) } : row with { Checks = row.Checks.Add(ReviewCheckKinds.Unsearched) };

    /// <summary>
    /// Adds a review row for each qualification requirement in the notice. If the tender documents already gave a row
    /// for the same requirement, the two are merged. Otherwise members' votes to reject a bid could be split between
    /// two rows.
    /// </summary>
    private static void AddQualifications(List<ReviewRow> rows, ReviewGround statutory, string text)
    {
        var lines = text.Split(['\n', '；', ';'], MaximumQualifications, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        foreach (var (number, line) in lines.Index())
        {
            var row = WithSearchTerm(new ReviewRow($"notice:{number + 1}", statutory, line.ReplaceLineEndings(" ")) { Find = TopicOf(line) }, line);
            var own = rows.FindIndex(one => one.Id == one.Ground.Id && one.Checks.Contains(ReviewCheckKinds.Search) && one.Find == row.Find);
            if (own >= 0)
            {
                rows[own] = rows[own] with { Notice = $"{rows[own].Notice} {line}".Trim() };
            }
            else
            {
                rows.Add(row);
            }
        }
    }

    private static char HalfWidth(char digit) => digit is >= '０' and <= '９' ? (char)(digit - '０' + '0') : digit;

    private static string TopicOf(string text) => Topics.FirstOrDefault(text.Contains) ?? string.Concat(text.Trim('★', '。', ' ').EnumerateRunes().Take(40));

    [GeneratedRegex(@"(?<![0-9.])([0-9],[0-9]{3}|[0-9]{1,4})\s*个?(?:日历天|日历日|天)")]
    private static partial Regex Days();

    [GeneratedRegex("少于|低于|短于|至少|不足")]
    private static partial Regex Minimum();

    [GeneratedRegex("资质|许可证|备案凭证|注册证|认证")]
    private static partial Regex Noun();

    [GeneratedRegex("[（(]?(?:[特一二三四壹贰叁肆甲乙丙丁]级)[）)]?(?:[（(]含[^）)]{0,6}[）)])?(?:[及或]?以上)?|[《》“”]")]
    private static partial Regex Grade();

    [GeneratedRegex(@"具有|具备|持有|取得|提供|通过|没有|未附|附有|有效|的|[^\p{L}\p{Nd}]")]
    private static partial Regex NameStart();
}
