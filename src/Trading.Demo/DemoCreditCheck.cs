using System.Globalization;
using System.Text;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Demo;

/// <summary>Demonstrates the credit check (信用查询): reception imports today's lists, and one command checks all bidders.</summary>
internal static class DemoCreditCheck
{
    public const string Command = "look_up_credit";

    /// <summary>Whether the law requires the committee to check credit on the demo's current date.</summary>
    public static async Task<bool> IsRequired(DemoTenderContext tender) => !(await tender.Cast.Committee[0].Client.Mine(tender.Id)).Credit.IsEmpty;

    /// <summary>Imports fictitious lists for today, which name one bidder as a judgment defaulter (失信被执行人).</summary>
    public static async Task ImportLists(DemoTenderContext tender, PartyId listed)
    {
        var (today, reception) = (BeijingDay.Of(tender.Now), tender.Cast.Reception.Client);
        var day = today.AddDays(-30).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        foreach (var (list, rows) in new[]
                 {
                     ("defaulters", $"统一社会信用代码,案号,执行法院,立案时间\n{listed},（测试）执1号,测试法院,{day}\n{DemoCreditCodes.Of(900)},（测试）执2号,测试法院,{day}\n"),
                     ("tender_bans", $"统一社会信用代码,行政处罚决定书文号,处罚机关,处罚决定日期,违法行为类型\n{DemoCreditCodes.Of(901)},测试罚1号,测试监督部门,{day},串通投标\n"),
                 })
        {
            using var file = new MemoryStream(Encoding.UTF8.GetBytes(rows));
            await reception.LoadCreditList(new LoadCreditListRequest(list, today, await reception.Upload(file, DocumentClass.Restricted)));
        }
    }

    /// <summary>
    /// Checks the bidders against the imported credit lists. If the lists are out of date, simulates a manual website
    /// check by uploading a placeholder page.
    /// </summary>
    public static async Task LookUp(CentreClient person, TenderId tender, LotId lot)
    {
        var work = (await person.Mine(tender)).Credit.Single(one => one.Lot == lot);
        try
        {
            await person.LookUpCredit(tender, lot, null, [.. work.Bidders.Select(one => one.Bidder)]);
        }
        catch (CentreRefusedException e) when (e.Problem.Code == "CreditSourceSilent")
        {
            using var page = new MemoryStream("测试页面：没有限制投标的信息\n"u8.ToArray());
            var digest = await person.Upload(page, DocumentClass.Restricted);
            await person.LookUpCredit(tender, new LookUpCreditRequest(
                lot,
                [.. work.Bidders.Select(one => new SeenCredit(one.Bidder, digest))],
                null,
                [.. work.Bidders.Select(one => new Grains.Evaluations.Consortium(one.Bidder, one.Agreed))]));
        }
    }
}
