using System.Text.Json;
using Trading.Grains.Typing;

namespace Trading.Web.Tests.Platform.Components;

/// <summary>
/// Checks the server's parsing of user input against vectors/typed.json. The page scripts are tested with the same
/// file, so that server and browser parse identically.
/// </summary>
[Trait(TestTier.Name, TestTier.Quick)]
public sealed class UserInputParserTests
{
    [Theory]
    [InlineData("amounts")]
    [InlineData("ten_thousands")]
    [InlineData("codes")]
    [InlineData("phones")]
    public void User_input_is_parsed_as_the_vectors_specify(string kind)
    {
        using var vectors = JsonDocument.Parse(File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "vectors", "typed.json")));
        Assert.All(vectors.RootElement.GetProperty(kind).EnumerateArray(), row =>
        {
            var text = row[0].GetString()!;
            var read = kind switch
            {
                "codes" => UserInputParser.NormalizeCreditCode(text),
                "phones" => UserInputParser.NormalizePhone(text),
                _ => UserInputParser.TryParseAmount(text, out var amount, kind == "ten_thousands") ? $"{amount.Fen}" : null,
            };
            Assert.Equal(row[1].ValueKind == JsonValueKind.Null ? null : row[1].ToString(), read);
        });
    }

    [Theory]
    [InlineData(UserInputParser.MaximumLength, true)]
    [InlineData(UserInputParser.MaximumLength + 1, false)]
    public void Input_beyond_the_length_limit_is_rejected(int length, bool isRead) =>
        Assert.Equal((isRead, isRead), (UserInputParser.TryParseAmount("1".PadLeft(length), out _), UserInputParser.NormalizePhone("12345".PadLeft(length)) is not null));

    [Theory]
    [InlineData("９１４４ ０３００ ma5", "91440300MA5")]
    [InlineData("Acme Build 1", "Acme Build 1")]
    [InlineData("测试 公司", "测试 公司")]
    public void Search_joins_a_code_typed_in_groups_and_leaves_names_unchanged(string typed, string sought) => Assert.Equal(sought, UserInputParser.NormalizeSearchText(typed));
}
