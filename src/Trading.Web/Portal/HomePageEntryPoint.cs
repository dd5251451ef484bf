using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Web.Portal;

/// <summary>An entry point on the home page for one kind of user.</summary>
/// <param name="Id">The route segment, as in <c>/start/bidder</c>, and the id of the help topic with its steps.</param>
/// <param name="Role">
/// The role for which the entry point is intended. Users with this role get the link in <paramref name="Own"/>.
/// </param>
/// <param name="First">
/// The getting-started link, such as registration, for a visitor who does not have the role yet.
/// </param>
/// <param name="Look">An optional link to a related public page.</param>
internal sealed record HomePageEntryPoint(
    string Id,
    BilingualText Title,
    BilingualText Line,
    Role Role,
    (BilingualText Name, string Address) First,
    (BilingualText Name, string Address) Own,
    (BilingualText Name, string Address)? Look)
{
    private static readonly (BilingualText, string) Register = (new("第一次来：主体注册", "New here? Register"), "/register");

    private static readonly (BilingualText, string) Tenders = (new("看正在招标的项目", "Browse open tenders"), "/?state=Bidding");

    private static readonly (BilingualText, string) Auctions = (new("看正在竞价的标的", "Browse auctions"), "/auctions");

    public static ImmutableArray<HomePageEntryPoint> All { get; } =
    [
        new(
            "bidder", new("我要投标", "I want to bid"),
            new("找项目，在自己的电脑上加密，递交", "Find a tender, encrypt your bid on your own computer, submit it"), Role.Bidder,
            Register, Tenders, Tenders),
        new(
            "auctions", new("我要竞买", "I want to buy"),
            new("土地与资产：报名，交保证金，报价", "Land and assets: apply, pay the deposit, make offers"), Role.Bidder, Register,
            Auctions, Auctions),
        new("expert", new("我是专家", "I am an expert"), new("绑定证书，在任何地方评标", "Link your certificate and evaluate from anywhere"), Role.Expert,
            (new("第一次来：绑定证书", "New here? Link your certificate"), "/invitation"), (new("我的评标任务", "My evaluations"), "/expert"), null),
    ];

    public HelpTopic Topic => HelpTopics.All.Single(topic => topic.Id == Id);
}
