using System.Globalization;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Records;

/// <summary>Recomputes the scores, ranking, publicity period and award from the published data.</summary>
internal static class AwardArchiveChecks
{
    /// <summary>
    /// Recomputes the price scores and compares them with the published ones. The inputs are the bid summaries read out
    /// at the opening, the tender's evaluation method and the randomly drawn coefficient.
    /// </summary>
    public static string VerifyPriceScores(TenderArchive record) => CheckPublishedLots(record, (lot, result) =>
    {
        var bids = EvaluationResultCalculator.BidsOf(record.Tender, lot);
        ArchiveAssert.Same(bids.Drawn.Coefficient, result.Coefficient, $"lot {lot.Id}: benchmark price coefficient");
        // In some evaluation methods the committee's scores determine which bids' prices are considered. For those
        // methods, recompute the full result to get the price scores.
        var prices = lot.Terms!.Evaluation is TwoEnvelope or { Benchmark.BestBids: not null }
            ? EvaluationResultCalculator.Of(record.Tender, lot, result.Marks).Prices
            : lot.Terms.Evaluation.Score(bids).Prices;
        ArchiveAssert.Same(
            CanonicalJson.DigestOf(prices), CanonicalJson.DigestOf(result.Prices),
            $"lot {lot.Id}: digest of the price scores");
    });

    /// <summary>Recomputes the totals and ranking from the members' published scores and the price scores.</summary>
    public static string VerifyRanking(TenderArchive record) => CheckPublishedLots(record, (lot, result) =>
    {
        // Take the price scores as recorded, because VerifyPriceScores checks them separately.
        var again = EvaluationResultCalculator.Of(record.Tender, lot, result.Marks) with
        {
            Coefficient = result.Coefficient,
            Prices = result.Prices,
            Rejections = result.Rejections,
            BlindOrders = result.BlindOrders,
            Opinions = result.Opinions,
            Ties = result.Ties,
        };
        ArchiveAssert.Same(
            CanonicalJson.DigestOf(again), CanonicalJson.DigestOf(result),
            $"lot {lot.Id}: digest of the points and ranking");
    });

    /// <summary>
    /// For two-envelope bidding (双信封), checks that price envelopes were opened for exactly the bidders whose published
    /// scores passed the first stage. The archive has no file or decryption result for an unopened envelope.
    /// </summary>
    public static string PricesStayedSealed(TenderArchive record)
    {
        var (opened, stillSealed) = (0, 0);
        foreach (var lot in record.Tender.LotsInOrder.Where(lot => lot is { Award.Published: not null, Terms.Evaluation.HasTwoOpenings: true }))
        {
            var passed = EvaluationResultCalculator.Of(record.Tender, lot, lot.Award.Published!.Result.Marks).Admitted!.Value.ToHashSet();
            ArchiveAssert.That(
                passed.SetEquals(lot.Admitted?.Bidders ?? []),
                () => $"lot {lot.Id}: the bidders whose prices were opened differ from the bidders that passed the "
                    + "first-envelope (technical) evaluation");
            var read = lot.Openings.SelectMany(opening => opening.Verdicts?.Verdicts ?? [])
                .Where(verdict => verdict.Parts.Any(part => BidEnvelopeParts.IsOpenedAt(part.Part, OpeningStage.Second)))
                .Select(verdict => verdict.Bidder);
            ArchiveAssert.That(
                passed.IsSupersetOf(read),
                () => $"lot {lot.Id}: a price envelope was opened for a bidder that did not pass the first-envelope "
                    + "(technical) evaluation");
            (opened, stillSealed) = (opened + passed.Count, stillSealed + lot.LiveBids.Count() - passed.Count);
        }

        return opened > 0 ? string.Create(CultureInfo.InvariantCulture, $"{opened} price envelopes opened, {stillSealed} stayed sealed")
            : throw new CheckNotApplicableException("no published result involved a separate opening of price envelopes");
    }

    /// <summary>
    /// Checks that the number of signed score sheets matches the published scores and that the committee's size is
    /// lawful. The public archive suffices, because it shows that each sheet exists. Extra sheets are allowed if a
    /// member was replaced, the evaluation was repeated or a lot ended without a result.
    /// </summary>
    public static string VerifyScoreSheetCount(TenderArchive record)
    {
        var (sheets, results) = (0, 0);
        var detail = CheckPublishedLots(record, (lot, result) =>
        {
            if (lot.Terms!.Evaluation.Marking is null)
            {
                results++;
                return;
            }

            var members = result.Marks.Select(mark => mark.Expert).Distinct().Count();
            var size = TenderTimeLimitCalculator.FindRulePack(record.Tender).Check(RuleIds.CommitteeMembers, members);
            ArchiveAssert.That(
                size.IsKept,
                () => string.Create(
                    CultureInfo.InvariantCulture,
                    $"lot {lot.Id}: a committee of {members} members does not comply with {size.Article}"));
            // A member signs two score sheets if some criteria are scored anonymously and others with the bidders'
            // names visible.
            var sheetsPerMember = lot.Terms is { IsBlind: true } terms && result.Rules.HasFinalBlindSheet && ScoreSheetSchema.HasNonBlindItems(terms) ? 2 : 1;
            (sheets, results) = (sheets + sheetsPerMember * members, results + 1);
        });

        // Count the lots that had a committee but failed because too few bids remained. Exclude lots that failed when
        // staff confirmed the first opening, because no committee exists at that point.
        var rejected = record.Tender.LotsInOrder.Count(lot => EvaluationReportRules.IsTooFewLeft(record.Tender, lot)
            && lot is not { Admitted: null, Failed.By.Role: Role.Organisation or Role.Agency or Role.Attestation });
        var again = Count(record, typeof(ReevaluationOrdered)) + Count(record, typeof(ResultWithdrawn));

        // Count the lots that were terminated or annulled without a result. Each may or may not have had a committee,
        // whose work the public archive omits.
        var ended = record.Tender.LotsInOrder.Count(lot => lot is { Opening: not null, Award.Published: null }
            and ({ Ending: not null } or { Failed.Article: LotLimit.Article }));

        // A committee is formed again if the supervisor did not approve its direct appointment.
        ExpectCount(
            results + rejected + again, typeof(CommitteeFormed), "number of evaluation committees formed", Count(record, typeof(StepHeld)));

        // A rejection in a reopened review can admit another bid to a shortlist. Members score it on a further sheet.
        var hasShortlist = record.Tender.LotsInOrder.Any(lot => lot.Terms is { OtherMethod: StepMethod } or { Screening: not null });
        var refilled = hasShortlist ? Count(record, typeof(ReviewReopened)) : 0;
        var signed = Count(record, typeof(SheetCommitted));
        ArchiveAssert.Same(
            sheets,
            Count(record, typeof(MemberReplaced)) + Count(record, typeof(MotionCarried)) + rejected + again + ended + refilled > 0
                ? Math.Min(sheets, signed)
                : signed,
            "number of score sheets signed");
        ExpectCount(results + again, typeof(EvaluationCompleted), "number of evaluations completed");
        return string.Create(CultureInfo.InvariantCulture, $"{sheets} score sheets; {detail}");

        void ExpectCount(int least, Type type, string what, int spare = 0) =>
            ArchiveAssert.Same(Math.Clamp(Count(record, type), least, least + ended + spare), Count(record, type), what);
    }

    /// <summary>
    /// Checks that the candidates are the top of the ranking without splitting a tie, and were published on time and
    /// for long enough (实施条例 第五十三、五十四条).
    /// </summary>
    public static string VerifyCandidates(TenderArchive record) => CheckPublishedLots(record, (lot, result) =>
    {
        var published = lot.Award.Published!;
        var (found, ties) = lot.Award.Determined is { } determined ? (determined.Candidates, determined.Ties) : (published.Candidates, published.Ties);
        // A candidate who was passed over after an earlier result is replaced by the next in rank.
        var passedOver = lot.Award.Determined is null && published.IsRevised is null ? []
            : lot.Award.PassedOver.Where(one => one.At <= published.At).Select(one => one.Candidate).Except(found).ToHashSet();
        ArchiveAssert.That(
            found.SequenceEqual(
                TieRules.CandidatesOf(record.Tender, lot, result, ties).Where(one => !passedOver.Contains(one)))
                && found.Take(published.Candidates.Length).SequenceEqual(published.Candidates),
            () => $"lot {lot.Id}: the list of award candidates does not match the top of the evaluation ranking");
        var pack = TenderTimeLimitCalculator.FindRulePack(record.Tender);
        var check = pack.Check(RuleIds.Publicity, published.At, published.Until, record.LawOf(record.LawNoteAt(published)).Calendar);
        ArchiveAssert.That(check.IsKept, () => $"lot {lot.Id}: the public notice period does not comply with {check.Article}: {check.Outcome}");
    });

    /// <summary>
    /// Checks that the award went to a published candidate after the publicity period, at the price in its opening list
    /// with any corrections.
    /// </summary>
    public static string VerifyAward(TenderArchive record) => CheckPublishedLots(record, (lot, result) =>
    {
        AwardPanelChecks.Recount(lot);
        if (lot.Failed is not null || lot.Award.Notified is not null)
        {
            // There is no single award to check, because the lot failed or produced a shortlist. Other checks verify
            // those cases.
            return;
        }

        var award = lot.Award.Awarded ?? throw new CheckFailedException(
            $"lot {lot.Id}: award candidates were published, but the archive has no award decision");
        var verdict = lot.Opening!.Verdicts!.Verdicts.Single(v => v.Bidder == award.Winner);
        ArchiveAssert.Same(
            EvaluatedBidSelector.EffectivePrice(lot, award.Winner, EvaluatedBidSelector.PriceOf(lot, verdict)!.Value),
            award.Price,
            $"lot {lot.Id}: award price");
        var pack = TenderTimeLimitCalculator.FindRulePack(record.Tender);
        ArchiveAssert.That(
            !pack.AwardsAfterPublicity || award.At >= lot.Award.Published!.Until,
            () => $"lot {lot.Id}: the award was made before the public notice period ended");
        ArchiveAssert.That(
            !(record.Tender.Registration!.StateControlled || pack.AlwaysTakesFirst || lot.Terms!.IsAwardDelegated == true)
                || TieRules.IsFirst(lot, award.Winner),
            () => $"lot {lot.Id}: the first-ranked candidate must win, but the lot was awarded to another bidder");
    });

    /// <summary>
    /// Checks that ties were broken before the award. If a random draw broke the tie, the draw is recomputed from its
    /// published secrets. If a draw is unlawful or the tender documents specify another method, the tenderee's written
    /// decision or the committee's vote must rank the tied bids.
    /// </summary>
    public static string TiesAreSettled(TenderArchive record)
    {
        var (drawn, ordered) = (0, 0);
        foreach (var lot in record.Tender.LotsInOrder.Where(lot => lot.Award.Published is not null))
        {
            var (award, published) = (lot.Award, lot.Award.Published!);
            ArchiveAssert.That(
                published.Ties is null || published.Ties.Order.ToHashSet().SetEquals(TieRules.ToOrder(record.Tender, lot)),
                () => $"lot {lot.Id}: the tenderee's tie-break decision omits a tied bidder or includes a bidder "
                    + "that was not tied");
            ArchiveAssert.That(
                lot.Award.Awarded is null || !TieRules.NeedsDraw(record.Tender, lot with { Stage = LotStage.CandidatesPublished }),
                () => $"lot {lot.Id}: the award was made without the draw needed to break a tie");
            ArchiveAssert.That(
                TieVote.Check(record.Tender, lot, published.Result, published.Result.Ties) is null,
                () => $"lot {lot.Id}: the tie-break rules were not followed: the evaluation committee's vote is "
                    + "missing, was held without need, or does not rank the tied bids correctly");
            ordered += (published.Ties ?? published.Result.Ties) is null ? 0 : 1;
            if (award.Draw.Result is { } result)
            {
                var order = LotDrawChecks.RepeatDraw(lot, award.Draw, result.Seed).Select(entry => new PartyId(entry));
                ArchiveAssert.That(
                    order.SequenceEqual(result.Order),
                    () => $"lot {lot.Id}: the recorded order of the tied bidders differs from the order drawn");
                drawn++;
            }
        }

        return drawn + ordered > 0
            ? string.Create(CultureInfo.InvariantCulture, $"{drawn} draws, {ordered} written decisions")
            : throw new CheckNotApplicableException("no tie between award candidates had to be broken");
    }

    /// <summary>
    /// Checks that the archive has the contract's published files and, if it is restricted, the full text.
    /// </summary>
    public static string ContractIsPresent(TenderArchive record)
    {
        var listed = record.Manifest.Files.ToDictionary(file => file.Path, StringComparer.Ordinal);
        var files = ContractFilesOf(record).ToArray();
        foreach (var file in files)
        {
            ArchiveAssert.That(
                listed.GetValueOrDefault(ArchivePaths.Document(file.Digest)) is { } entry && entry.Sm3 == file.Digest && entry.Size == file.Size,
                () => $"the contract file {file.Name} is missing from the archive, or differs from the one recorded");
        }

        return string.Create(CultureInfo.InvariantCulture, $"{files.Length} contract files");
    }

    /// <summary>
    /// Returns the contract files that the archive must contain, depending on whether it is public or restricted.
    /// </summary>
    public static IEnumerable<PublishedFile> ContractFilesOf(TenderArchive record) =>
        record.Acts.Select(act => act.Event).OfType<TenderEvent>().SelectMany(e => ContractTerms.FilesIn(e, record.Manifest.Restricted));

    /// <summary>
    /// Returns a lot's full evaluation result. If the public notice names only the winner, the full result is available
    /// only in the restricted archive.
    /// </summary>
    private static EvaluationResult ResultOf(TenderArchive record, Lot lot)
    {
        record.RequireVisibleBids();
        return lot.Award.Determined is null ? lot.Award.Published!.Result : lot.Award.Completed!.Result;
    }

    private static int Count(TenderArchive record, Type type) =>
        record.Events.Count(e => e.Line.Type == GrainJson.NameOf(type));

    private static string CheckPublishedLots(TenderArchive record, Action<Lot, EvaluationResult> check)
    {
        var lots = record.Tender.LotsInOrder.Where(lot => lot.Award.Published is not null).ToList();
        foreach (var lot in lots)
        {
            check(lot, ResultOf(record, lot));
        }

        return lots.Count > 0
            ? string.Join(", ", lots.Select(lot => string.Create(CultureInfo.InvariantCulture, $"lot {lot.Id}")))
            : throw new CheckNotApplicableException("no award candidates were published");
    }
}
