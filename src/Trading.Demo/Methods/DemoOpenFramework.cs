using Trading.Evaluation;
using Trading.Grains.Frameworks;
using Trading.Grains.Shell;

namespace Trading.Demo.Methods;

/// <summary>Demonstrates an open framework agreement (开放式框架协议): any supplier that accepts the fixed price can join, and leave at any time.</summary>
internal sealed class DemoOpenFramework(DemoTenderContext context)
{
    private static readonly FrameworkItem Item = new(new LotId("1"), "居家助老服务", "小时", "上门照料，持证上岗", Money.FromYuan(45));

    private readonly FrameworkId _id = FrameworkId.Create(context.Id.Value);

    public async Task Run()
    {
        var (cast, narrator, steps) = (context.Cast, context.Story, new DemoFrameworkSteps(context, _id));
        var (organiser, first, second, third) = (cast.Tenderee.Client, cast.Bidders[0], cast.Bidders[1], cast.Bidders[2]);
        narrator.Chapter("开放式框架协议", "An open framework agreement");
        await steps.Begin(await steps.Terms("测试居家养老服务", "one_price", CallOffWay.Direct, Item) with { IsOfGoods = false });
        await narrator.Step("征集公告发布：统一付费标准，供应商随时可以申请加入。", "The notice is published: one price for all, and suppliers join at any time.");

        await steps.AdmitSupplier(first, "测试助老服务甲");
        await steps.AdmitSupplier(second, "测试助老服务乙");
        await steps.Apply(third, "测试助老服务丙");
        await organiser.Execute(_id, new RefuseEntrant(third.Party, "测试：未提交护理人员证书。"));
        if ((await steps.View()).Entrants.Length != 2)
        {
            throw new DemoFailedException("the rejected applicant is publicly visible");
        }

        await narrator.Step("三家申请，两家经审核签订协议并公告；被退回的一家不公开。", "Three suppliers apply. Two are admitted and published; the rejected applicant is not named.");

        await DemoTenderContext.ExpectRefusal(
            "AboveAgreedPrice",
            () => organiser.Execute(
                _id, new PlaceCallOff(DemoFrameworkSteps.Demand(Item.Id, 200), first.Party, Money.FromYuan(46))));
        await organiser.Execute(_id, new PlaceCallOff(DemoFrameworkSteps.Demand(Item.Id, 200), first.Party));
        await steps.Sign(1, first);
        await narrator.Step(
            "采购人直接选定：高于付费标准的被拒绝。结果随即公告，双方签署合同。",
            "The purchaser chooses directly; a higher price is refused. The result is public at once, and both sign.");

        await first.Client.Execute(_id, new LeaveFramework("测试：人手不足。"));
        await organiser.Execute(_id, new PlaceCallOff(DemoFrameworkSteps.Demand(Item.Id, 100), second.Party));
        await second.Client.Execute(_id, new EndCallOff(2, "测试：不愿承接。"));
        await organiser.Execute(_id, new RemoveEntrant(second.Party, RemovalGround.RefusedCallOff, "测试：拒绝第 2 笔采购，没有正当理由。"));
        await DemoTenderContext.ExpectRefusal("EntrantNoReturn", () => steps.Apply(second, "测试助老服务乙"));
        await steps.AdmitSupplier(first, "测试助老服务甲");
        await narrator.Step("一家自行退出，后来再次加入；一家拒绝合同被清退，不能再申请。", "One supplier withdraws and rejoins. Another refuses a contract, is removed and cannot rejoin.");

        await steps.End(1, Money.FromYuan(9_000));
    }
}
