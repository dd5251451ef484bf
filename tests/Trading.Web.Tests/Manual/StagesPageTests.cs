using System.Text;
using System.Text.Json;
using Trading.Grains.Auctions;
using Trading.Grains.Complaints;
using Trading.Grains.Drafts;
using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Selections;
using Trading.Grains.Tenders;

namespace Trading.Web.Tests.Manual;

/// <summary>Generates docs/reference/stages.md: each stage's JSON name and doc comment.</summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class StagesPageTests
{
    private const string Head = """
        # Stages

        Each stage is listed by its JSON name. A command sent at the wrong stage is refused. A test generates this page from
        comments in the code.

        """;

    private static readonly (string Title, Type Stages)[] Sections =
    [
        ("Draft of a notice (招标文件草稿)", typeof(DraftState)),
        ("Lot (标段)", typeof(LotStage)),
        ("Evaluation (评标)", typeof(EvaluationStage)),
        ("Draw of experts (抽取专家)", typeof(DrawStage)),
        ("Auction (挂牌与限时竞价)", typeof(AuctionStage)),
        ("Selection (选取)", typeof(SelectionStage)),
        ("Complaint (投诉)", typeof(ComplaintStage)),
    ];

    [Fact]
    public void The_stages_page_matches_the_code()
    {
        var page = new StringBuilder(Head.ReplaceLineEndings("\n"));
        foreach (var (title, stages) in Sections)
        {
            page.Append($"\n## {title}\n\n| stage | 中文 | what happens |\n|---|---|---|\n");
            foreach (var name in Enum.GetNames(stages))
            {
                var comment = XmlDocCommentReader.Of(stages.GetField(name)!) ?? "";
                var end = comment.IndexOf(": ", StringComparison.Ordinal);
                Assert.True(end > 0, $"{stages.Name}.{name} has no comment such as 登记: what happens.");
                page.Append($"| `{JsonNamingPolicy.SnakeCaseLower.ConvertName(name)}` | {comment[..end]} | {comment[(end + 2)..].TrimEnd('.')} |\n");
            }
        }

        GeneratedManualPage.AssertUpToDate("reference/stages.md", page.ToString());
    }
}
