using System.Collections.Immutable;
using System.Globalization;
using Trading.Application.Deposits;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;

namespace Trading.Application.Auctions;

/// <summary>Inbox items of auctions, for applicants, the seller and the centre's staff. The tasks are done in the auction room.</summary>
internal sealed class AuctionInbox(
    IGrainFactory grains,
    IAuctionIndex auctions,
    TimeProvider clock,
    BuyerPaymentDueQuery duties,
    AuctionDepositService register)
    : IInboxSource
{
    /// <summary>
    /// How long after its result an auction is checked for tasks. The price may be paid over a year, and the deposit stays frozen
    /// until then.
    /// </summary>
    public static readonly TimeSpan TaskRetention = IAuctionIndex.RecentFor;

    /// <summary>How long after the result a bidder is asked to countersign the end of the auction.</summary>
    private static readonly TimeSpan CountersignPeriod = TimeSpan.FromDays(7);

    /// <summary>How long after the result the supervisor's inbox checks refunds against the bank.</summary>
    private static readonly TimeSpan RefundPeriod = TimeSpan.FromDays(30);

    private static readonly TimeSpan ForfeitureShownFor = TimeSpan.FromDays(30);

    private static readonly InboxBlockReason ListingNotStarted = new("挂牌还没有开始。", "The listing has not begun.");
    private static readonly InboxBlockReason DepositUnconfirmed = new(
        "保证金是手工登记的，等待另一位财务人员复核。", "The deposit was entered by hand and awaits a second finance officer.");

    private static readonly InboxBlockReason ConfirmationNotOpen = new(
        "挂牌截止时询问；届时不确认的，不再参加。", "You must confirm when the listing ends, or you can no longer take part.");

    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var (found, now) = (new List<InboxItem>(), clock.GetUtcNow());
        foreach (var actor in visitor.Roles.Select(visitor.As))
        {
            foreach (var id in auctions.Recent.Where(room => actor.Serves(room.Centre) && MayConcern(room, actor, now)).Select(room => room.Id))
            {
                var grain = grains.GetGrain<IAuctionGrain>(id.Value);
                if (await grain.Dossier() is not { } auction
                    || (actor.Role == Role.Bidder
                        && auction.BidderOf(actor.Party) is null
                        && !auction.InvitationsOf(actor.Party, now).Any()))
                {
                    continue;
                }

                var deposits = actor.Role is Role.Bidder or Role.Reception or Role.Finance ? await grains.GetGrain<IDepositGrain>(id.Value).All() : [];
                var builder = new AuctionItemBuilder(auction, AuctionRoom.Of(auction, now)!, actor, deposits.ToImmutableDictionary(one => one.Party));
                found.AddRange([.. await ProcedureItems(grain, builder), .. await AfterSale(builder)]);
                found.AddRange(actor.Role == Role.Finance ? await FinanceItems(builder) : []);
                found.AddRange(auction.IsSupervisedBy(actor) ? await Warnings(builder) : []);
            }
        }

        var own = visitor.As(visitor.Is(Role.Agency) ? Role.Agency : Role.Bidder);
        found.AddRange(
            from room in auctions.Recent
            where room.Outcome is null && room.Terms.Host?.IsAuctioneer(own) == true
            let subject = InboxSubject.OfAuction(room.Id.Value, room.Terms.Asset.Name)
            select new InboxItem("tell_room", own.Role, subject, "主持竞价", subject.Address!) { IsOptional = true, Button = "进入大厅" });
        foreach (var room in auctions.Recent.Where(room => room.Outcome is not null && room.Terms.Host?.IsAuctioneer(own) == true))
        {
            if (await grains.GetGrain<IAuctionGrain>(room.Id.Value).ActionsOf(own) is { Letter: not null })
            {
                var subject = InboxSubject.OfAuction(room.Id.Value, room.Terms.Asset.Name);
                found.Add(new InboxItem("sign_letter", own.Role, subject, "请签署成交确认书", subject.Address!) { Button = "进入大厅" });
            }
        }

        return found;
    }

    /// <summary>
    /// Returns the roles whose inbox has a task that holds up a running auction. Bidders act voluntarily, and the
    /// admission of applicants stays confidential.
    /// </summary>
    public async Task<Role[]> AwaitedRoles(AuctionId id)
    {
        var grain = grains.GetGrain<IAuctionGrain>(id.Value);
        if (await grain.Dossier() is not { } auction || AuctionRoom.Of(auction, clock.GetUtcNow()) is not { } room)
        {
            return [];
        }

        var roles = new List<Role>();
        foreach (var owner in TaskOwners.OfSession(room.Centre, room.Stop?.Authority ?? room.Terms.Authority, room.Terms.Seller))
        {
            var items = await ProcedureItems(grain, new AuctionItemBuilder(auction, room, owner, []));
            roles.AddRange(items.Any(item => item is { IsOptional: false, Wait: null }) ? [owner.Role] : []);
        }

        return [.. roles];
    }

    private static async Task<List<InboxItem>> ProcedureItems(IAuctionGrain grain, AuctionItemBuilder builder)
    {
        var (auction, room, actor, _) = builder;
        var items = builder.OfActions(await grain.ActionsOf(actor)).ToList();
        if (actor.Role == Role.Supervisor && !auction.IsSupervisedBy(actor))
        {
            return items;
        }

        items.AddRange([.. builder.OfRole(), .. builder.OfCorrections(), .. builder.OfHearings()]);
        if (room.Stage == AuctionStage.Lottery && await grain.LotteryActionsOf(actor) is { Command: { } step } lottery)
        {
            var isEarly = step == "recover_secret" && room.At < lottery.OthersMayActAt;
            items.Add(builder.Item("draw_lots", "请参加摇号") with { Part = step, IsOptional = isEarly });
        }

        return items;
    }

    private async Task<IEnumerable<InboxItem>> FinanceItems(AuctionItemBuilder builder)
    {
        var (_, room, actor, deposits) = builder;
        var tasks = new AuctionFinanceTasks(room, actor, [.. deposits.Values], builder.Item);
        var early = AuctionRules.Open.Contains(room.Stage)
            ? tasks.BeforeAdmission((await register.Compare(room.Id.Value)).View(), builder.HasUnpaidApplicants)
            : [];
        return early.Concat(tasks.OfRegister());
    }

    /// <summary>Returns one item for an auction's warnings. A pause has its own task.</summary>
    private async Task<IEnumerable<InboxItem>> Warnings(AuctionItemBuilder builder)
    {
        var (auction, room, _, _) = builder;
        var deposits = room.At - room.Outcome?.At > RefundPeriod ? null : await register.Compare(room.Id.Value);
        var warnings = AuctionWarnings.Of(auction, clock: null, room.At, deposits).RemoveAll(one => one.Rule.IsRecorded);
        if (warnings.IsEmpty || room.Stage == AuctionStage.Paused)
        {
            return [];
        }

        var detail = string.Join('；', warnings.Select(one => one.Rule.Zh));
        var isOptional = warnings.All(one => one.Level != WarningLevel.Red);
        return [builder.Item("check_warnings", "请核查竞价的监察预警") with { IsOptional = isOptional, Address = $"/auctions/{room.Id}", Detail = detail }];
    }

    private async Task<IEnumerable<InboxItem>> AfterSale(AuctionItemBuilder builder)
    {
        var (auction, room, actor, _) = builder;
        if (auction is not { Result: AssetSold sold, Default: null, Paid: null } || actor.Role is Role.Finance or Role.Supervisor)
        {
            return [];
        }

        var duty = await duties.Of(room.Id.Value);
        if (actor.Role == Role.Organisation)
        {
            // Once the sale confirmation is signed, the recorded data shows only two delays: a buyer that owes its
            // signature or a payment, and a seller that has offered no contract.
            return from step in AuctionTaskConditions.EnforcementSteps(auction, duty, room.At)
                   where room.Stage == AuctionStage.Sold || (step.Party == sold.Buyer ? !room.IsReverse : duty is null)
                   select builder.Item(step.Command, step.Command == "record_default" ? "记录违约" : "催告履行") with
                   {
                       IsOptional = true, Address = $"/auctions/{room.Id}",
                   };
        }

        var (items, contract) = (new List<InboxItem>(), $"/contracts/{room.Id}");
        if (room.Stage == AuctionStage.Confirmed && SaleDefaultRules.DemandOf(auction, actor.Party, duty) is { } demand)
        {
            items.Add(builder.Item(duty is { OfferedAt: null } ? "note_payment" : "sign_paper", "收到催告，请按期履行") with
            {
                Due = demand.Until, Detail = demand.Reason, Address = contract, Button = "合同履行",
            });
        }

        if (actor.Role == Role.Tenderee && await register.OfferedSetOff(room.Id.Value, sold.Buyer) is { Fen: > 0 })
        {
            items.Add(builder.Item("set_off_deposit", "竞买保证金抵作价款") with
            {
                Address = contract, Button = "合同履行", IsOptional = !room.Terms.Pack.StartsWith("land/", StringComparison.Ordinal),
            });
        }

        return items;
    }

    /// <summary>
    /// Whether an auction may have tasks for the actor. It uses only loaded data, to avoid needless grain calls.
    /// </summary>
    private static bool MayConcern(AuctionRoom room, Actor actor, DateTimeOffset now) => !(now - room.Outcome?.At > TaskRetention) && actor.Role switch
    {
        Role.Bidder => !(now - room.Outcome?.At > CountersignPeriod) || room.Outcome!.Buyer == actor.Party
            || room.Outcome.IsQualified == false,
        Role.Tenderee or Role.Agency => room.Terms.Seller == actor.Party,
        Role.Reception => room.Outcome is null || room.Stage == AuctionStage.Sold,
        Role.Supervisor => room.Outcome is { IsQualified: false } or { IsSold: true, PaidOn: null }
            || !(now - (room.Outcome?.Default?.At ?? room.Outcome?.At) > CountersignPeriod),
        Role.Organisation => room.Outcome is null or { IsSold: true, PaidOn: null },
        Role.Finance => room.Terms.Deposit.Fen > 0,
        _ => false,
    };

    /// <summary>Builds an auction's inbox items for one user in one role.</summary>
    private sealed record AuctionItemBuilder(Auction Auction, AuctionRoom Room, Actor Actor, ImmutableDictionary<PartyId, Deposit> Deposits)
    {
        private bool IsOpen => AuctionRules.Open.Contains(Room.Stage);

        private IEnumerable<AuctionBidder> Applicants => Auction.Bidders.Values.Where(one => IsOpen && one is { IsAdmitted: false, TurnedAway: null });

        public IEnumerable<InboxItem> OfActions(AuctionActions? actions)
        {
            var next = actions?.Command switch
            {
                "make_offer" => Item("make_offer", "报价") with { IsOptional = true, Due = Room.Until },
                "go_on" when Auction.IsAtCeiling => Item("go_on", "已达最高限价，是否接受") with { Due = Room.Until },
                "go_on" => Item("go_on", "请确认是否继续竞价") with { Due = Room.Until, Sentence = "时间到之前没有确认的，不再参加；您已有的报价仍然有效。" },
                "seal_reserve" => Item("seal_reserve", "请密封底价") with { Due = Room.Moments.Listing },
                "seal_final_offer" => Item("seal_final_offer", "请密封递交一次报价") with { Due = Room.Until },
                "release_prices" => Item("release_prices", "请启封密封的价格"),
                "sign_letter" => Item("sign_letter", "请签署成交确认书") with { Due = Room.Outcome?.LetterUntil },
                _ => null,
            };
            InboxItem?[] items =
            [
                next,
                actions?.Terms is null ? null : Item("sign_terms", "签署公告条件") with { IsOptional = true, Due = Room.Moments.Quiet },
                actions?.ProposedTerms is null ? null : Item("sign_terms", "签署补充公告") with
                {
                    Part = "amendment", Address = $"/auctions/{Room.Id}", Detail = Auction.ProposedAmendment?.Reason,
                    IsOptional = true, Sentence = "不同意的，不必办理；竞价按已公布的条件进行。",
                },
                actions?.End is null || Room.At - Room.Outcome?.At > CountersignPeriod ? null : Item("countersign_end", "见证竞价结束") with { IsOptional = true },
            ];
            return items.OfType<InboxItem>();
        }

        public IEnumerable<InboxItem> OfRole() => Actor.Role switch
        {
            Role.Bidder => Auction.BidderOf(Actor.Party) is { } own ? OfBidder(own)
                : [Item("join_bid", "确认联合竞买") with { Address = $"/auctions/{Room.Id}", Due = Room.Moments.ApplyUntil, IsOptional = true }],
            Role.Reception when Auction.AwaitsReview && !AuctionHearingRules.Pending(Auction).Any() =>
                [Item("review_buyer", "资格后审") with { Due = Auction.ReviewUntil }],
            Role.Supervisor when AuctionTaskConditions.IsReviewOverdue(Auction, Room.At) =>
                [Item("review_buyer", "资格后审") with { Due = Auction.ReviewUntil }],
            Role.Reception => Applicants.Select(AdmissionItem),
            Role.Supervisor when Room.Stop?.Authority == Actor.Party =>
                [Item("lift_auction_stop", "解除竞价暂停") with { Or = ["terminate_auction"], Detail = Room.Paused, Due = Room.Pause?.Due }],
            Role.Organisation when ProvenLossRules.AwaitsSupervisor(Room.Pause, Room.At) => [],
            Role.Organisation or Role.Supervisor when Room is { Stage: AuctionStage.Paused, Until: null, Stop: null } =>
                [Item("resume_auction", "恢复竞价") with { Or = ["terminate_auction"], Detail = Room.Paused, Due = Room.Pause?.Due }],
            _ => [],
        };

        public IEnumerable<InboxItem> OfCorrections()
        {
            if (Actor.Role is Role.Organisation or Role.Supervisor && Auction.VoidProposal is { } proposal && proposal.By.Role != Actor.Role
                && VoidOffer.IsPossible(Auction, Room.At))
            {
                yield return Item("void_offer", "撤销错误报价") with { Or = ["resume_auction"], Detail = proposal.Reason };
            }

            if (Actor.Role == Role.Supervisor && Auction is { Review: { IsQualified: false } review, Hearings.IsEmpty: true }
                && (Auction.AwaitsForfeiture || Room.At - review.At <= CountersignPeriod))
            {
                yield return Item(Auction.AwaitsForfeiture ? "decide_forfeiture" : "check_review", "资格后审不合格，本次成交作废") with
                {
                    IsOptional = !Auction.AwaitsForfeiture, Address = $"/auctions/{Room.Id}", Detail = review.Reason,
                };
            }

            if (Actor.Role == Role.Supervisor && Auction.Default is { IsWithoutDemand: true })
            {
                yield return Item("check_default", "请核查：记录违约之前没有催告") with { IsOptional = true, Address = $"/auctions/{Room.Id}" };
            }

            if (Actor.Role == Role.Supervisor && Auction.HasUnpricedConfirmation && Room.HasStandingOffers == true)
            {
                yield return Item("check_ceiling", "请核查：竞买人确认继续时没有载明最高限价") with { IsOptional = true, Address = $"/auctions/{Room.Id}" };
            }
        }

        public IEnumerable<InboxItem> OfHearings() =>
            from hearing in AuctionHearingRules.PendingFor(Auction, Actor)
            where Actor.Role == Role.Supervisor || hearing.Answer is null
            let number = hearing.Number.ToString(CultureInfo.InvariantCulture)
            let item = Actor.Role == Role.Supervisor
                ? Item("decide_auction_hearing", "认定告知事项") with { IsOptional = !hearing.IsHeard(Room.At) }
                : Item("answer_auction_hearing", "陈述申辩") with { Due = hearing.Until }
            select item with { Part = number, Address = item.Address + number, Detail = hearing.Reason };

        public InboxItem Item(string command, string title) => new(
            command, Actor.Role, InboxSubject.OfAuction(Room.Id.Value, Room.Terms.Asset.Name), title,
            $"/auctions/{Room.Id}#{$"{command}-{Actor.Role}".ToLowerInvariant()}")
        {
            Button = "进入大厅",
        };

        private IEnumerable<InboxItem> OfBidder(AuctionBidder own)
        {
            if (Applicants.Contains(own) && !HasPaid(own))
            {
                yield return Item("pay_deposit", "缴纳竞买保证金") with
                {
                    Or = ["enter_deposit", "import_statement"], Address = $"/auctions/{Room.Id}/deposit",
                    Due = Room.Moments.PayUntil, Button = "查看账户和缴款码",
                    Sentence = "保证金到账、资格确认之后才能报价。",
                };
            }

            var voidedAt = Auction.Default?.At ?? Auction.Review?.At ?? Room.Outcome?.At;
            var isRecent = Room.At - voidedAt < ForfeitureShownFor;
            if (isRecent && Deposits.GetValueOrDefault(Actor.Party) is { IsForfeited: true })
            {
                yield return Item("read_forfeiture", "您的保证金不予退还") with
                {
                    IsOptional = true, Mark = "待阅", Button = "查看", Address = $"/auctions/{Room.Id}",
                };
            }

            if (Room.Outcome is null && own.NeedsRenewal(Room.Moments))
            {
                yield return Item("renew_guarantee", "保函续期") with
                {
                    Or = ["enter_deposit"], Address = $"/auctions/{Room.Id}",
                    Sentence = "保函在竞价结束前到期。请续期后交中心财务人员登记，否则到期后不能报价。",
                };
            }

            if (own.IsAdmitted && Room.Stage == AuctionStage.Announced)
            {
                yield return Item("make_offer", "报价") with { IsOptional = true, Wait = ListingNotStarted with { From = Room.Moments.Listing } };
            }

            if (own.IsAdmitted && Room.Stage is AuctionStage.Listing or AuctionStage.Quiet && Room.Moments.Asking < Room.Moments.Bidding
                && !Auction.Contends(own.Number) && (own.HasOffered || Room.Terms.AllGoOn || Auction.HasPriority(Actor.Party)))
            {
                yield return Item("go_on", "请确认是否继续竞价") with { Due = Room.Moments.Bidding, Wait = ConfirmationNotOpen with { From = Room.Moments.Asking } };
            }
        }

        private InboxItem AdmissionItem(AuctionBidder bidder)
        {
            var (item, number) = (Item("admit_bidder", "确认竞买资格：{0} 号"), bidder.Number.ToString(CultureInfo.InvariantCulture));
            return item with
            {
                Part = number, TitleWord = number, Address = item.Address + number, Or = ["turn_away_bidder"],
                Due = HasPaid(bidder) ? Room.Moments.Quiet : Room.Moments.PayUntil,
                Wait = ObstacleTo(bidder),
            };
        }

        public bool HasUnpaidApplicants => Applicants.Any(one => !HasPaid(one));

        /// <summary>Returns why reception cannot admit an applicant yet, or null.</summary>
        private InboxBlockReason? ObstacleTo(AuctionBidder bidder)
        {
            if (bidder.AwaitsPartners)
            {
                return InboxBlockReason.Of(AuctionRefusal.JointBidUnconfirmed);
            }

            if (!HasPaid(bidder))
            {
                return InboxBlockReason.Of(AuctionRefusal.DepositMissing);
            }

            return Deposits.GetValueOrDefault(bidder.By.Party) is { AwaitsConfirmation: true } ? DepositUnconfirmed : null;
        }

        private bool HasPaid(AuctionBidder bidder) =>
            Room.Terms.Deposit.Fen == 0 || (Deposits.GetValueOrDefault(bidder.By.Party) is { Returned: null } paid && paid.Amount >= Room.Terms.Deposit);
    }
}
