using System.Collections.Immutable;
using System.Text;
using Trading.Client.Messages;
using Trading.Evaluation;
using Trading.Grains.Contracts;
using Trading.Grains.Documents;
using Trading.Grains.Frameworks;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Demo.Methods;

/// <summary>Steps shared by the demos of closed and open framework agreements.</summary>
internal sealed class DemoFrameworkSteps(DemoTenderContext context, FrameworkId id)
{
    /// <summary>The agreement's term in days. It is short because demo certificates do not last for years.</summary>
    private const int TermDays = 20;

    private DemoParticipants Cast => context.Cast;

    public Task<FrameworkView> View() => Cast.LateBidder.Client.Framework(id);

    /// <summary>Uploads the agreement's text and returns terms that start today.</summary>
    public async Task<FrameworkTerms> Terms(string name, string ground, CallOffWay way, params ImmutableArray<FrameworkItem> items) => new(
        name, IsOfGoods: true, ground, "测试财采备〔2027〕1号", BeijingDay.Of(context.Now),
        BeijingDay.Of(context.Now).AddDays(TermDays), way, MayBuyOutside: false, Money.FromYuan(500_000),
        "测试市本级预算单位", "测试市测试路 1 号，000-00000000", await Upload(Cast.Tenderee, $"{name} 框架协议与采购合同文本", DocumentClass.Public), items);

    public async Task Begin(FrameworkTerms terms, TenderId? tender = null)
    {
        await Cast.Tenderee.Client.Begin(id, new FrameworkNotice(terms, tender));
        context.Story.PrintLine(new Uri(context.Centre, $"frameworks/{id}").ToString());
    }

    /// <summary>
    /// Has a supplier apply by signing the agreement for its shortlisted items, or for all items of an open agreement.
    /// </summary>
    public async Task<Agreement> Apply(DemoPerson supplier, string product)
    {
        var view = await View();
        var prices = view.Entrants.FirstOrDefault(one => one.Party == supplier.Party && !one.Places.IsEmpty)?.Places.Select(place => (place.Item, place.Price))
            ?? view.Terms.Items.Select(item => (item.Id, item.Ceiling));
        var agreement = new Agreement(
            view.TermsSm3,
            supplier.Party,
            $"{supplier.Name}，000-00000000",
            [.. prices.Select(one => new AgreedLine(one.Item1, product, one.Item2))]);
        await supplier.Client.Apply(id, agreement);
        return agreement;
    }

    /// <summary>Admits a supplier: it signs the agreement, and the organiser countersigns.</summary>
    public async Task AdmitSupplier(DemoPerson supplier, string product) => await Cast.Tenderee.Client.Admit(id, await Apply(supplier, product));

    /// <summary>Both parties sign a call-off's contract, and the centre registers it for performance tracking.</summary>
    public async Task Sign(int number, DemoPerson supplier)
    {
        await supplier.Client.SignCallOff(id, number);
        await Cast.Tenderee.Client.SignCallOff(id, number);
        await DemoContract.WaitUntilRegistered(Cast.Tenderee, ContractId.Create(id.ContractOf(number)));
    }

    /// <summary>
    /// Moves the clock past the agreement's end date, publishes the summary of call-offs, and verifies the public and
    /// restricted archives.
    /// </summary>
    public async Task End(int contracts, Money sum)
    {
        context.Clock.JumpTo(DemoCalendar.First(BeijingDay.EndOf((await View()).Terms.Until), new TimeSpan(10, 0, 0), DemoCalendar.IsWorkingDay));
        await Cast.Tenderee.Client.Execute(id, new SummariseFramework());
        var summary = (await View()).Summary!;
        if (summary.Suppliers.Sum(one => one.Count) != contracts || Money.Sum(summary.Suppliers.Select(one => one.Amount)) != sum)
        {
            throw new DemoFailedException("the summary's totals do not match the call-offs");
        }

        await context.Story.Step(
            $"有效期满，征集人发布汇总公告：{contracts} 份合同，{sum} 元。",
            $"The term is over, and the summary is published. Contracts: {contracts}, for {sum} yuan.");
        foreach (var (client, isRestricted) in new[] { (Cast.LateBidder.Client, false), (Cast.Auditor.Client, true) })
        {
            var (passed, _) = await DemoVerification.VerifyArchive(
                context.Story,
                () => client.Record(id, isRestricted),
                printChecks: !isRestricted,
                record => ((FrameworkArchive)record).Acts[^1].Event is FrameworkSummarised);
            await context.Story.Step(
                $"框架协议的{(isRestricted ? "受限" : "公开")}档案：{passed} 项核验成立。",
                $"The agreement's {(isRestricted ? "restricted" : "public")} archive: {passed} checks passed, none failed.");
        }
    }

    public static Demand Demand(LotId item, int quantity) => new(item, quantity, "十日内送达测试市测试路 1 号", "测试招标人，000-00000000");

    public static async Task<Digest> Upload(DemoPerson person, string text, DocumentClass kind)
    {
        using var file = new MemoryStream(Encoding.UTF8.GetBytes($"{text}（仅供测试）\n"));
        return await person.Client.Upload(file, kind);
    }
}
