using Trading.Grains.Tests.Tenders.Support;
using Trading.Grains.Traders;
using Trading.Silo.Tendering.Clearings;

namespace Trading.Silo.Tests.Clearings;

/// <summary>Tests which signers and traders of two bidders count as the same person.</summary>
public sealed class BidRepresentativeFactsTests
{
    private const string Name = "测试甲";
    private const string Number = "329999197506010296";
    private const string OtherNumber = "329999197506010317";

    [Theory]
    [InlineData("测试甲", "测试甲", true)]
    [InlineData("051@测试甲@N1001@1", "051@测试甲@N1002@1", true)]
    [InlineData("051@测试甲@N1001@1", "测试甲", true)]
    [InlineData("051@测试甲@N1001@1", "051@测试乙@N1002@1", false)]
    [InlineData($"051@测试甲@0{Number}@1", $"测试甲（{Number}）", true)]
    [InlineData($"测试甲（{Number}）", $"测试甲（{OtherNumber}）", false)]
    [InlineData("10000000000001", "10000000000001", false)]
    public void Signers_are_compared_without_the_codes_that_their_CAs_add(string first, string second, bool expected) =>
        Assert.Equal(expected, ShareValue(Bidder(0, first), Bidder(1, second)));

    [Theory]
    [InlineData("051@测试甲@N1001@1", true)]
    [InlineData($"测试甲（{Number}）", true)]
    [InlineData($"测试甲（{OtherNumber}）", false)]
    public void A_signer_matches_another_bidders_trader_by_number_or_else_by_name(string signer, bool expected) =>
        Assert.Equal(expected, ShareValue(Bidder(0, signer), Bidder(1, "测试乙", Trader(Number))));

    [Fact]
    public void Registering_different_numbers_does_not_hide_two_signers_of_the_same_name() =>
        Assert.True(ShareValue(Bidder(0, Name, Trader(Number)), Bidder(1, Name, Trader(OtherNumber))));

    [Fact]
    public void A_registered_signer_does_not_match_a_namesake_who_is_only_a_trader() =>
        Assert.False(ShareValue(Bidder(0, "051@测试甲@N1001@1", Trader(Number)), Bidder(1, "测试乙", Trader(OtherNumber))));

    private static TraderPersonalData Trader(string number) => new(Name, TraderPersonalData.IdentityOf(number), number[^4..]);

    private static BidRepresentatives Bidder(int index, string commonName, params TraderPersonalData[] traders)
    {
        var party = TestParticipants.Bidders[index].Party;
        return new BidRepresentatives(party, traders, [TestParticipants.Make(commonName, party).Sign]);
    }

    private static bool ShareValue(BidRepresentatives first, BidRepresentatives second)
    {
        var facts = BidRepresentativeFacts.Of([first, second]);
        return facts[first.Bidder].Intersect(facts[second.Bidder]).Any();
    }
}
