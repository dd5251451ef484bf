using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using Trading.Web.Tendering.Tasks;
using static Trading.Web.Platform.Components.FormFields;
using static Trading.Web.Tendering.Tasks.TaskFields;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>The committee's forms in a negotiation (谈判、磋商).</summary>
internal sealed class NegotiationForms(PageLocalizer t, FormLot lot)
{
    private static readonly CommandFormField Time = Whole("minutes", "给供应商的时间（分钟）", 30, 9999) with
    {
        Value = "60", Hint = "各家相同，30 到 9999 分钟；其中工作时间不足 30 分钟的，系统顺延。", IsForScript = true,
    };

    public IEnumerable<EvaluationTaskForm?> Offers(CommitteeModel page)
    {
        // Between rounds the chair may start another round, change the requirements or end the negotiation.
        var isBetweenRounds = page.IsDue<OpenRound>() || page.IsDue<CallLastOffers>();
        var suppliers = page.Room.Bids.Select(bid => (bid.Bidder, page.BidderOf(bid.Bidder)));
        return page.Room.Talks is not { } talks ? [] :
        [
            isBetweenRounds ? Card(Round(suppliers), NegotiationCitations.Rounds, !page.IsDue<OpenRound>()) : null,
            isBetweenRounds && !talks.Changeable.IsEmpty
                ? Card(Proposal(talks.Changeable), NegotiationCitations.Changes, canWait: true) : null,
            page.IsDue<CallLastOffers>() ? Card(Call(), NegotiationCitations.LastOffers) : null,
            page.IsDue<DecideChange>() ? Card(Decision(talks.Proposed!.Number), NegotiationCitations.Changes) : null,
            page.IsDue<CloseLastOffers>() ? Card(Closing(), NegotiationCitations.LastOffers) : null,
            page.IsDue<OpenLastOffers>() ? Card(Opening(), NegotiationCitations.LastOffers) : null,
        ];

        EvaluationTaskForm Card(CommandForm form, string article, bool canWait = false) => new(
            form with { Article = ProcurementMethodDefinition.Of(page.Rules).Cite(article) },
            EvaluationRoomTab.Talks, canWait, folds: true);
    }

    private CommandForm Round(IEnumerable<(PartyId Bidder, string Name)> suppliers) => new(
        typeof(OpenRound), lot.Target, lot.Labels,
        [
            Reason("common", "对各家都说的话", "写在给每一家的内容之前；下面每家都另有内容的，可以不填。") with
            {
                Length = 900, IsOptional = true, IsForScript = true,
            },
            .. suppliers.Select(one => FreeText($"to-{one.Bidder}", "只对{0}说的话（可以不填）") with
            {
                Unit = one.Name, Length = 1000, Height = 2, IsOptional = true, IsForScript = true,
            }),
            Time,
        ])
    {
        Fixed = new { lot.Lot }, ScriptAdds = ["letters", "until"],
        ScriptData = suppliers.Select(one => one.Bidder).ToArray(),
    };

    private CommandForm Proposal(IEnumerable<string> subjects) => new(
        typeof(ProposeChange), lot.Target, lot.Labels,
        Choice("subject", "变动哪一项", subjects.Select(one => (one, one))).WithFirstChosen()
            with { HasQuotedChoices = true },
        Reason("text", "变动后的内容", "各家供应商读到的就是这段话；之后还要再谈一轮，由各家重新响应。") with { Kind = "passage" })
    {
        Fixed = new { lot.Lot },
    };

    private CommandForm Decision(int number) => new(
        typeof(DecideChange), lot.Target, lot.Labels,
        Verdict("is_confirmed", "采购人代表的意见", Yes(t["确认，告知所有参加的供应商"]), No(t["不确认，采购需求不变"])))
    {
        Fixed = new { lot.Lot, number },
    };

    private CommandForm Call() =>
        new(typeof(CallLastOffers), lot.Target, lot.Labels, Time) { Fixed = new { lot.Lot }, ScriptAdds = ["until"] };

    private CommandForm Closing() => new(typeof(CloseLastOffers), lot.Target, lot.Labels) { Fixed = new { lot.Lot } };

    private CommandForm Opening() => new(typeof(OpenLastOffers), lot.Target, lot.Labels) { Fixed = new { lot.Lot } };
}
