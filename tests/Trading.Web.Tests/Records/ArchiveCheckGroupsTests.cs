using Trading.Web.Records;

namespace Trading.Web.Tests.Records;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class ArchiveCheckGroupsTests
{
    [Fact]
    public void Every_archive_check_is_in_exactly_one_group_and_groups_list_only_existing_checks()
    {
        foreach (var kind in ArchiveChecklist.All)
        {
            var chapters = ArchiveCheckGroups.Of(kind).ToList();
            Assert.Equal(kind.Checks.Select(check => check.Number), chapters.SelectMany(chapter => chapter.Checks).Select(check => check.Number).Order());
            Assert.All(chapters, chapter => Assert.NotEmpty(chapter.Checks));
            var named = ArchiveCheckGroups.GroupsByKind[kind.Subject].SelectMany(chapter => chapter.Ids.Split(' ')).ToList();
            Assert.Equal(named.Count, named.Distinct().Count());
            Assert.Empty(named.Except(kind.Checks.Select(check => check.Id)));
        }
    }
}
