using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Bidder;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Application.Tendering.Tasks;

/// <summary>
/// Builds a bidder's inbox items about tender results, such as the objection period and the bidder's result letter.
/// </summary>
internal static class ResultInboxItems
{
    private static readonly TimeSpan LetterShownFor = TimeSpan.FromDays(30);

    /// <summary>
    /// Returns inbox items for recent replies to the bidder's objections, because the time limit for a complaint runs
    /// from the reply.
    /// </summary>
    public static IEnumerable<InboxItem> Replies(InboxSubject subject, TenderView tender, TenderViewForActor? mine, DateTimeOffset now) =>
        from own in mine?.OwnEnquiries ?? []
        where own.Enquiry == Enquiry.Objection
            && tender.Enquiries?.Answers.Any(answer => answer.Number == own.AnsweredIn && now - answer.At < LetterShownFor) == true
        select new InboxItem("read_reply", Role.Bidder, subject, "异议已答复", $"/tenders/{tender.Id}/enquiries#own-{own.Enquiry}-{own.Number}")
        {
            Part = $"{own.Number}", IsOptional = true, Mark = "待阅", Button = "查看",
        };

    /// <summary>
    /// Returns inbox items that notify a bidder that its bid was not decrypted. They are shown from the bid opening
    /// until the evaluation ends.
    /// </summary>
    public static IEnumerable<InboxItem> NotDecrypted(InboxSubject subject, TenderView tender, PartyId bidder) =>
        from lot in tender.Lots
        where lot.Stage is LotStage.Opened or LotStage.Evaluating
            && lot.Opening?.Rows.Any(row => row.Bidder == bidder && row.Attribution is Attribution.Bidder or Attribution.Platform) == true
        select new InboxItem("read_opening", Role.Bidder, subject, "投标文件未能解密", $"/tenders/{tender.Id}/lots/{lot.Id}/opening-record")
        {
            Part = lot.Id.Value, Detail = lot.Name, IsOptional = true, Mark = "待阅", Button = "查看",
            Sentence = "解密情况和认定理由见开标记录。不认可的，请在开标室提出异议；开标已经结束的，请联系招标人或者监督部门。",
        };

    public static IEnumerable<InboxItem> Of(InboxSubject subject, TenderView tender, TenderParticipantStatus participation, DateTimeOffset now)
    {
        foreach (var lot in tender.Lots.Where(lot => participation.Bids.Contains(lot.Id)))
        {
            InboxItem Item(string command, string title, string address) => new(command, Role.Bidder, subject, title, address)
            {
                Part = lot.Id.Value, Detail = lot.Name, IsOptional = true, Mark = "待阅", Button = "查看",
            };

            if (lot is { Failure: null, Result.PublishedAt: not null } && ObjectionForm.Of(tender, lot, now) is { } objection)
            {
                yield return Item("read_result", "评标结果已公布", $"/tenders/{tender.Id}/lots/{lot.Id}/results") with
                {
                    Due = objection.Until?.At, Article = objection.Until?.Article, Sentence = "有异议的，请在期限之前在结果页面提出。",
                };
            }

            if (participation.Letters.FirstOrDefault(one => one.Lot == lot.Id && one.Kind != OwnLetterKind.Invitation) is { } letter
                && now - letter.At < LetterShownFor)
            {
                yield return Item("read_letter", letter.Kind == OwnLetterKind.Award ? "领取中标通知书" : "查看结果通知书", $"{letter.Page}#own-letter");
            }

            if (lot is { Stage: LotStage.Awarded, Result.ContractDay: null }
                && participation.Letters.Any(one => one.Lot == lot.Id && one.Kind == OwnLetterKind.Award))
            {
                yield return Item("note_contract_refusal", "不能签订合同的，声明放弃中标", $"/tenders/{tender.Id}/lots/{lot.Id}/trouble#note_contract_refusal") with
                {
                    Mark = "选办",
                };
            }
        }
    }
}
