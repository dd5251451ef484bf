using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Demo;
using Trading.Grains.Documents;
using Trading.Grains.Drafts;
using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Pilot.Day;

/// <summary>The steps of the tenderee, the bidders and the experts, through the client library.</summary>
internal sealed class CompanySteps(DayCentre centre)
{
    private readonly Dictionary<string, DrawSecret> _secrets = [];
    private readonly Dictionary<DayTender, EvaluationReport> _reports = [];

    private CentreClient Tenderee => centre.Tenderee.Client;

    private ClientIdentity Signer => centre.Tenderee.Identity;

    private DateTimeOffset Now => centre.Host.Clock.GetUtcNow();

    private Dictionary<int, Certificate> OtherDrawParties =>
        new() { [1] = centre.UserOf(centre.Organiser).Encryption, [3] = centre.UserOf(centre.Supervisor).Encryption };

    public async Task HandInDrafts()
    {
        var (authority, attestor) = (centre.UserOf(centre.Supervisor), centre.UserOf(centre.Attestor));
        foreach (var tender in centre.Tenders)
        {
            var draft = tender.Draft;
            await Tenderee.Execute(
                draft, new DraftCommand.StartDraft(centre.Tenderee.Party, null, "works-comprehensive"));
            await Change(
                draft, ("name", tender.Name), ("size", "3,000 平方米"), ("approval", "测试核准〔2026〕17号"),
                ("scope", "教学楼土建和安装"),
                ("funding", "财政资金"), ("site", "测试县城关镇"), ("period", "300 日历天"), ("qualifications", "建筑工程施工总承包资质"),
                ("tenderee_address", "测试路 1 号"), ("tenderee_person", "测试联系人甲"), ("tenderee_phone", "000-00000001"),
                ("authority", centre.Supervisor.Credentials.Name), ("authority_code", authority.Party.Value),
                ("lot/001/estimate", "8000000"), ("lot/001/ceiling", "8000000"), ("lot/001/bond", "0"),
                ("sale_from", "2027-01-05T09:00"), ("sale_to", "2027-01-12T17:00"), ("deadline", "2027-01-27T09:30"),
                ("fair_result", "passed"), ("fair_by", "测试法规股"), ("fair_day", "2027-01-04"));
            var file =
                await Tenderee.Upload(new MemoryStream("招标文件（仅供测试）。技术要求：按图施工。"u8.ToArray()), DocumentClass.Restricted);
            await Tenderee.PutFile(draft, new PutFileRequest("招标文件.txt", 1, file, "text/plain"));
            await Tenderee.NameCustodians(draft, new NameCustodiansRequest(
                [], [Of(centre.Tenderee, CustodianRole.Tenderee), Of(attestor, CustodianRole.Centre),
                    Of(authority, CustodianRole.Supervisor)]));
            var review =
                (await Check(draft)).Checks.SelectMany(one => one.Suggestions).Single(one => one.Field == "fair_of");
            await Change(draft, (review.Field, review.Value));
            var check = await Check(draft);
            Assert.True(check.IsComplete,
                string.Join('\n', check.Checks.Select(one => $"{one.Outcome} {one.Id} {one.English}")));
            await Tenderee.Execute(draft, new DraftCommand.HandInDraft(check.Revision));
        }

        static ChosenCustodian Of(TestUser user, CustodianRole role) =>
            new(role, user.Party, user.Identity.Certificate.Id, user.Encryption.Id);
    }

    public async Task SignNotices()
    {
        foreach (var tender in centre.Tenders)
        {
            var draft = await Tenderee.Draft(tender.Draft);
            tender.Id = draft.Tender!.Value;
            await Tenderee.Execute(tender.Draft, new DraftCommand.SignDraft(
                Signer.Sign(draft.ToSign[0]), Signer.Sign(draft.ToSign[1]), Signer.Certificate.ToPem()));
        }
    }

    public async Task RequestDrawsAndBid()
    {
        var published = await Task.WhenAll(centre.Tenders.Select(one => Tenderee.Tender(one.Id)));
        centre.Deadline = Assert.Single(published.Select(one => one.Schedule!.Deadline).Distinct());
        centre.Host.Clock.Advance(TimeSpan.FromDays(16));
        foreach (var (tender, view) in centre.Tenders.Zip(published))
        {
            await Tenderee.Execute(
                tender.Id, new RequestDraw(DayCentre.Lot, [new(DayCentre.Specialty, 5)], centre.Meeting, []));
            foreach (var bid in tender.Bids)
            {
                var files = await Seal(bid, PolicyRecord.Parse(view.Policy!));
                await bid.Bidder.Client.Submit(tender.Id, DayCentre.Lot, files, [bid.Bidder.Encryption]);
            }
        }
    }

    /// <summary>Takes the tenderee's part in the expert draws, until their lists are sealed.</summary>
    public Task DrawExperts() => Eventually.WaitFor("the expert draws", async () =>
    {
        foreach (var draw in centre.Draws.Where(one => one.Stage == DrawStage.Rounds).Select(one => one.Id))
        {
            switch ((await Tenderee.DrawActions(draw)).Command)
            {
                case "commit_secret":
                    _secrets[draw.Value] =
                        await Tenderee.CommitToDraw(draw, centre.Tenderee.Encryption, OtherDrawParties);
                    break;
                case "hand_in_envelope":
                    await Tenderee.Execute(draw, new HandInEnvelope(Signer.Sign(_secrets[draw.Value].Envelope)));
                    break;
                case "reveal_secret":
                    await Tenderee.Execute(draw, new RevealSecret(_secrets[draw.Value].Reveal));
                    break;
            }
        }

        return centre.Draws.Count(one => one is { Stage: DrawStage.Sealed, Calls: not null }) == centre.Tenders.Count
            ? this : null;
    });

    /// <summary>Takes the tenderee's part in the draws of these tenders' coefficients.</summary>
    public Task DrawCoefficients(params DayTender[] tenders) => Eventually.WaitFor("the coefficients", async () =>
    {
        var drawn = 0;
        foreach (var tender in tenders)
        {
            var draw = (await centre.LotOf(tender)).Opening?.Draw;
            drawn += draw?.Seed is null ? 0 : 1;
            if (draw is { Seed: null })
            {
                await TakeDrawStep(tender.Id, draw.DrawId);
            }
        }

        return drawn == tenders.Length ? this : null;
    });

    public async Task Decrypt(Range bids)
    {
        foreach (var tender in centre.Tenders)
        {
            foreach (var bid in tender.Bids[bids].Where(one => !one.IsSilent))
            {
                await bid.Bidder.Client.Release(tender.Id, DayCentre.Lot, bid.Bidder.EncryptionKey);
            }
        }
    }

    public async Task Evaluate()
    {
        foreach (var tender in centre.Tenders)
        {
            var members = new List<CentreClient>();
            foreach (var expert in centre.Experts.Select(one => one.Client))
            {
                members.AddRange(await expert.FindTask(tender.Id, DayCentre.Lot, "declare_interest") is null
                    ? [] : [expert]);
            }

            var committee = new DemoCommittee(tender.Id, DayCentre.Lot, members);
            await committee.RunUntil("commit_sheet");
            foreach (var (seat, member) in members.Index())
            {
                await member.CommitSheet(tender.Id, DayCentre.Lot,
                [
                    .. from bid in tender.Bids
                       where !bid.IsSilent
                       from item in new (string Id, int Score)[] { ("plan", 16), ("schedule", 8), ("record", 7) }
                       select new Mark(bid.Bidder.Party.Value, item.Id, item.Score + (seat / 10m)),
                ]);
            }

            await committee.Finish(
                async () => await Tenderee.FindTask(tender.Id, DayCentre.Lot, "publish_candidates") is not null);
            _reports[tender] = (await members[0].Evaluation(tender.Id, DayCentre.Lot)).Report!;
        }
    }

    /// <summary>Publishes the candidates, and awards each lot to the first of them after the public notice.</summary>
    public async Task Award()
    {
        var noticeEnd = new DateTimeOffset(2027, 2, 1, 16, 0, 0, TimeSpan.Zero);
        foreach (var tender in centre.Tenders)
        {
            var report = _reports[tender];
            await Tenderee.Execute(tender.Id,
                new PublishCandidates(DayCentre.Lot, noticeEnd) { Details = DemoAwardSteps.DetailsOf(report) });
        }

        centre.Host.Clock.MoveTo(noticeEnd.AddHours(10));
        foreach (var tender in centre.Tenders)
        {
            await DemoCreditCheck.LookUp(Tenderee, tender.Id, DayCentre.Lot);
            var lot = await centre.LotOf(tender);
            var first = lot.Opening!.Rows.Single(row => row.Bidder == lot.Result!.Candidates[0]);
            var award =
                new AwardRecord(tender.Id.Value, DayCentre.Lot.Value, first.Bidder.Value, first.Price!.Value.Fen, Now);
            await Tenderee.Execute(
                tender.Id, new AwardLot(DayCentre.Lot, Signer.Sign(award), Signer.Certificate.ToPem()));
        }
    }

    private async Task TakeDrawStep(TenderId tender, string draw)
    {
        var due = (await Tenderee.Mine(tender)).Tasks.Select(task => task.Command).ToArray();
        if (due.Contains("commit_draw"))
        {
            var secret = _secrets[draw] = DrawSecret.Make(draw, 2, OtherDrawParties, CentreHost.Entropy);
            await Tenderee.Execute(tender, new CommitDraw(
                DayCentre.Lot, Signer.Sign(secret.Commit(DrawRole.Tenderee, Now)), Signer.Certificate.ToPem(),
                centre.Tenderee.Encryption.ToPem()));
        }
        else if (due.Contains("hand_in_draw_envelope"))
        {
            await Tenderee.Execute(tender, new HandInDrawEnvelope(DayCentre.Lot, Signer.Sign(_secrets[draw].Envelope)));
        }
        else if (due.Contains("reveal_draw"))
        {
            await Tenderee.Execute(tender, new RevealDraw(DayCentre.Lot, _secrets[draw].Reveal));
        }
    }

    private async Task<DraftCheckAnswer> Check(DraftId draft) =>
        await Tenderee.CheckDraft(draft, new DraftCheckRequest((await Tenderee.Draft(draft)).Fields));

    private async Task Change(DraftId draft, params (string Field, string Value)[] values)
    {
        var fields = (await Tenderee.Draft(draft)).Fields;
        await Tenderee.Execute(draft, new DraftCommand.ChangeFields(
            [.. values.Select(one => new FieldChange(one.Field, fields.GetValueOrDefault(one.Field, ""), one.Value))]));
    }

    private static async Task<ImmutableArray<SealedFile>> Seal(DayBid bid, PolicyRecord policy)
    {
        var party = bid.Bidder.Party.Value;
        var list = CanonicalJson.Write(new JsonObject
        {
            ["price"] = bid.Yuan * 100, ["duration_days"] = 300, ["quality"] = "合格", ["manager"] = $"测试经理{party[^5..]}",
        });
        var files = ImmutableArray.CreateBuilder<SealedFile>();
        foreach (var (part, content) in new[] { (SealPart.Summary, list),
            (SealPart.All, Zip($"{party}：建筑工程施工总承包资质。")) })
        {
            var request = new SealRequest
            {
                Tender = policy.Tender, Lot = DayCentre.Lot.Value, Part = part, Bidder = party, Version = 1,
                Opening = Digest.OfUtf8(policy.ToText()), Threshold = policy.Threshold.Needed,
                BidderCertificates = [bid.Bidder.Encryption],
                CustodianCertificates =
                    [.. policy.Custodians.Select(one => Certificate.FromDer(one.EncryptCertificate.AsSpan()))],
            };
            var output = new MemoryStream();
            await Sealer.SealAsync(request, SealSecrets.Draw(CentreHost.Entropy), new MemoryStream(content), output);
            files.Add(await SealedFile.Read(output));
        }

        return files.ToImmutable();
    }

    private static byte[] Zip(string plan)
    {
        using var stream = new MemoryStream();
        using (var zip = new ZipArchive(stream, ZipArchiveMode.Create))
        {
            using var entry = zip.CreateEntry("施工组织设计.txt").Open();
            entry.Write(Encoding.UTF8.GetBytes(plan));
        }

        return stream.ToArray();
    }
}
