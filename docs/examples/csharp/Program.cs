// Registers a company at a demo centre, submits a bid and verifies its receipt. docs/integration/integrating.md explains each step.
using FirstBid;
using FirstBid.Generated;
using FirstBid.Generated.Models;
using Microsoft.Kiota.Abstractions.Authentication;
using Microsoft.Kiota.Bundle;
using Microsoft.Kiota.Http.HttpClientLibrary;

var url = new Uri(Environment.GetEnvironmentVariable("CENTRE") ?? "http://localhost:5080");

// Kiota's default client retries the same command after a 429 or 503, as Retry-After specifies.
using var http = KiotaClientFactory.Create();
using var adapter = new DefaultRequestAdapter(new AnonymousAuthenticationProvider(), httpClient: http) { BaseUrl = url.GetLeftPart(UriPartial.Authority) };
var centre = new CentreClient(adapter);

try
{
    var (tender, lot) = await PracticeLot();
    var company = await Company.Certify(centre, "测试示例园林公司");
    await company.Register(centre);
    http.DefaultRequestHeaders.Authorization = new("Bearer", await company.Login(centre, url));
    Console.WriteLine($"Registered as {company.Code}. Keys and papers are in {company.Folder}.");

    var receipt = await new Bid(centre, company, tender, lot).Submit(new()
    {
        ["summary"] = """{ "price": 1098000000, "duration_days": 280, "quality": "合格", "manager": "测试项目负责人" }""",
        ["all"] = "投标函（仅供测试）\n",
    });
    Console.WriteLine($"The bid is in, and its receipt holds:\n\n{receipt}");
    return 0;
}
catch (Problem refusal)
{
    Console.Error.WriteLine($"Refused, {refusal.Code}: {refusal.English} {refusal.Chinese}");
    return 1;
}

// Only a demo centre has this endpoint. A production client finds tenders in /api/notices.
async Task<(string Tender, string Lot)> PracticeLot()
{
    while (true)
    {
        var practice = (await centre.Api.Demo.Practice.PostAsync(new() { Until = PracticeGate.Bid }))!;
        if (practice.IsBusy != true)
        {
            return practice.WaitsFor == PracticeGate.Bid
                ? (practice.Tender!, practice.Lot!)
                : throw new InvalidOperationException($"No tender takes bids: {practice.Failure}");
        }

        await Task.Delay(500);
    }
}
