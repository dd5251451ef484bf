using Trading.Evaluation.Bills;

namespace Trading;

// Every difference between the rules of releases is a named switch in this file, and no other file compares a revision
// or an edition. Replay decides old events under the switches of their time, so a released switch never changes.
// Trading.Grains and Trading.Evaluation each compile a copy, which keeps the switches out of their public API.

/// <summary>
/// The business rules of one revision. All changes of a release share one new revision. Revision 0, the default, is
/// that of streams from before revisions were recorded.
/// </summary>
internal readonly struct RuleSwitches(int? revision)
{
    /// <summary>The revision of this release. There is no revision 11, because committees had an edition 11.</summary>
    public const int CurrentRevision = 13;

    /// <summary>A stream records the calendar and the revision whenever they change.</summary>
    public bool RecordsLaw => revision >= 1;

    /// <summary>An archive closes only after the period for objections, even beyond the first calendar.</summary>
    public bool AwaitsObjectionsBeyondFirstCalendar => revision >= 1;

    /// <summary>In procurement, an open objection delays the contract.</summary>
    public bool ObjectionDelaysContract => revision >= 2;

    /// <summary>A failed lot is archived only after the period for objections to its failure.</summary>
    public bool AwaitsObjectionsToFailure => revision >= 2;

    /// <summary>At registration: the archive needs a signed contract or the reason why there is none.</summary>
    public bool ArchivesAfterContract => revision >= 3;

    /// <summary>At announcement: a confirmed sale gets a contract.</summary>
    public bool CreatesSaleContract => revision >= 3;

    /// <summary>At announcement: an auction resumes from a pause with its full time.</summary>
    public bool RestartsCountdownAfterPause => revision >= 4;

    /// <summary>At announcement: the buyer's deposit is held, and can be forfeited, until the price is paid.</summary>
    public bool HoldsDepositUntilPaid => revision >= 4;

    /// <summary>At announcement: a reserve price that no offer reached stays secret.</summary>
    public bool HidesUnmetReserve => revision >= 4;

    /// <summary>A withdrawn objection names its lot, and becomes public at that lot's opening.</summary>
    public bool NamesLotOfWithdrawnObjection => revision >= 4;

    /// <summary>At or above the open tendering threshold, a notice for another method cites its approval.</summary>
    public bool ChecksMethodApproval => revision >= 5;

    /// <summary>A full lot refuses further bids.</summary>
    public bool LimitsBidsPerLot => revision >= 6;

    /// <summary>At announcement: a full auction refuses further offers.</summary>
    public bool LimitsOffersPerAuction => revision >= 6;

    /// <summary>Awards, contracts and deposits follow one state machine after the evaluation.</summary>
    public bool HasStrictAwardSteps => revision >= 7;

    /// <summary>A withdrawn award makes deposit refunds due again, even if they were recorded as complete.</summary>
    public bool ReopensDepositRefunds => revision >= 7;

    /// <summary>Each procurement method has its own grounds for re-evaluation.</summary>
    public bool HasReevaluationGroundsByMethod => revision >= 7;

    /// <summary>In procurement, the purchaser's representative gets no fee.</summary>
    public bool RefusesRepresentativeFee => revision >= 7;

    /// <summary>In procurement, amounts are checked against the budget.</summary>
    public bool EnforcesBudget => revision >= 7;

    /// <summary>A public-service framework agreement has at least two suppliers for each item.</summary>
    public bool NeedsChoiceOfPublicService => revision >= 7;

    /// <summary>The budget limits every contract, and not only those priced by a rate or by unit prices.</summary>
    public bool LimitsEveryContractToBudget => revision >= 8;

    /// <summary>Published scores carry no seat numbers.</summary>
    public bool HidesSeatNumbers => revision >= 8;

    /// <summary>At registration: a centre countersigns the cover of an absence.</summary>
    public bool CountersignsCover => revision >= 8;

    /// <summary>Scores can be corrected until the filed report's first signature.</summary>
    public bool CorrectsUnsignedReport => revision >= 8;

    /// <summary>A score correction records whether it changed the order.</summary>
    public bool RecordsChangedOrder => revision >= 8;

    /// <summary>Priority holders and recused agencies need valid credit codes.</summary>
    public bool ValidatesNamedCreditCodes => revision >= 8;

    /// <summary>As last recorded: final offers between two permitted rates are reported.</summary>
    public bool ReportsOffersBetweenRates => revision >= 8;

    /// <summary>As last recorded: an unclear firm size goes to the reviewers.</summary>
    public bool ReportsUnclearFirmSize => revision >= 8;

    /// <summary>As last recorded: notices and results get content warnings. An upgrade alone raises none.</summary>
    public bool WarnsAboutContent => revision >= 8;

    /// <summary>
    /// Adverse steps record their proof, only the removal of its own bidder settles a finding, and a disqualification
    /// counts towards the minimum of suppliers.
    /// </summary>
    public bool RecordsProof => revision >= 8;

    /// <summary>An amendment is checked against bids that may already be sealed.</summary>
    public bool ChecksAmendmentAgainstSealedBids => revision >= 8;

    /// <summary>At registration: each procurement method has its own grounds for rejection.</summary>
    public bool HasRejectionGroundsByMethod => revision >= 8;

    /// <summary>A re-evaluation order for works cites Article 81 of the implementing regulation, not 82.</summary>
    public bool CitesCorrectReevaluationArticle => revision >= 8;

    /// <summary>Candidates under a lot limit follow the other lots' current, published results.</summary>
    public bool FollowsOtherLots => revision >= 8;

    /// <summary>An award after a draw is a new result notice.</summary>
    public bool RenewsNoticeAfterDraw => revision >= 8;

    /// <summary>A party's first misaddressed draw envelope is refused, instead of voiding the round.</summary>
    public bool RefusesMisaddressedEnvelope => revision >= 8;

    /// <summary>At announcement: one challenger opens a timed auction, and the leader need not confirm.</summary>
    public bool HasStandingOffers => revision >= 8;

    /// <summary>At announcement: a mistaken offer can be voided.</summary>
    public bool VoidsMistakenOffers => revision >= 8;

    /// <summary>At announcement: the auction firm signs the confirmation of the sale.</summary>
    public bool AuctionFirmSigns => revision >= 8;

    /// <summary>At announcement: a default records that no demand preceded it.</summary>
    public bool RecordsMissingDemand => revision >= 8;

    /// <summary>At announcement: a deposit's reference that contains an identity number is not recorded.</summary>
    public bool HidesIdentityNumbersInAuctions => revision >= 8;

    /// <summary>An amendment records whether it is minor. A minor one keeps the deadline and the bids.</summary>
    public bool HasMinorAmendments => revision >= 9;

    /// <summary>A short postponement that changes no term is a minor amendment.</summary>
    public bool ShortPostponementIsMinor => revision >= 10;

    /// <summary>At registration: the review of a reserved lot has a row for the SME declaration.</summary>
    public bool HasReservationRow => revision >= 10;

    /// <summary>A finding has all its consequences for the award, the contract and the deposit, and they last.</summary>
    public bool FindingsBindAward => revision >= 12;

    /// <summary>As last recorded: a bidder cannot prove its own excuse by admitting it.</summary>
    public bool ExcuseNeedsDecision => revision >= 12;

    /// <summary>As last recorded: a request for an extension neither frees a bid early nor expires the leader's.</summary>
    public bool ExtensionKeepsBids => revision >= 12;

    /// <summary>A forfeitable deposit awaits the tenderee's decision, but only within its refund period.</summary>
    public bool AwaitsForfeitureWithinRefundPeriod => revision >= 12;

    /// <summary>The authority also signs a supplement that takes a contract above its budget.</summary>
    public bool AuthoritySignsAboveBudget => revision >= 12;

    /// <summary>A buyer's own record of a payment, or any payer's after a dispute, counts only once confirmed.</summary>
    public bool PayersRecordIsClaim => revision >= 12;

    /// <summary>A contract payment with the same amount, day and bank reference is recorded only once.</summary>
    public bool RefusesRepeatedPayments => revision >= 12;

    /// <summary>At registration: if the notice gives its authority's credit code, other bureaus cannot act.</summary>
    public bool OnlyOwnAuthorityActs => revision >= 12;

    /// <summary>As last recorded: an auction's default, disqualification or failed review needs a hearing.</summary>
    public bool HearsAuctionParties => revision >= 12;

    /// <summary>A buyer is late with the sale contract only after the seller has offered it.</summary>
    public bool NeedsOfferedContract => revision >= 12;

    /// <summary>A supplementary notice needs the seller's signature, unless it only postpones deadlines.</summary>
    public bool SellerSignsAmendment => revision >= 12;

    /// <summary>A sealed reserve price ends with the terms for which it was sealed.</summary>
    public bool ReserveEndsWithTerms => revision >= 12;

    /// <summary>A bidder cannot bid on an expired guarantee.</summary>
    public bool RefusesExpiredGuarantee => revision >= 12;

    /// <summary>A notice that counts its first and last day does so in every period that ends the listing.</summary>
    public bool CountsFirstDayOfEveryPeriod => revision >= 12;

    /// <summary>Only the authority that approved an agency selection supervises it, and can end it if it stalls.</summary>
    public bool SelectionHasOwnAuthority => revision >= 12;

    /// <summary>A long outage, a restore or a suspension stops the time limits until an announced time.</summary>
    public bool PausesUntilAnnounced => revision >= 12;

    /// <summary>A brief outage that ended before the bid deadline does not hold it.</summary>
    public bool IgnoresBriefEarlyOutage => revision >= 12;

    /// <summary>The organisation department can sign its handover once every lot's evaluation has begun.</summary>
    public bool AllowsAdvanceHandOver => revision >= 12;

    /// <summary>An amendment that changes no term keeps the fair competition review.</summary>
    public bool KeepsFairReviewOfSameTerms => revision >= 12;

    /// <summary>A time that one person sets for another leaves fair notice in working hours.</summary>
    public bool GivesFairTime => revision >= 13;

    /// <summary>At announcement: the holder of a pre-emptive right can always answer the last offer.</summary>
    public bool HolderAnswersLastOffer => revision >= 13;

    /// <summary>A deposit that is recorded by hand needs a second officer, and only real money pays a price.</summary>
    public bool ChecksManualDeposits => revision >= 13;

    /// <summary>A transfer counts once in a contract, however its reference is spelt.</summary>
    public bool CountsTransferOnce => revision >= 13;

    /// <summary>As last recorded: a run of experts who are recorded as not coming is reported.</summary>
    public bool ReportsRecordedRefusals => revision >= 13;

    /// <summary>An answer upholds only objections that it answers, whatever else its list of numbers contains.</summary>
    public bool ChecksEveryUpheldNumber => revision >= 13;

    /// <summary>At registration: the tender document says that a bidder's answer does not move the benchmark.</summary>
    public bool StatesKeptBenchmark => revision >= 13;

    /// <summary>A lost period that the supervisor rejected excuses no bidder for leaving its bid sealed.</summary>
    public bool RejectedLossExcusesNobody => revision >= 13;

    /// <summary>A forfeitable deposit that the tenderee releases waits for the supervisor's answer.</summary>
    public bool HoldsWaivedDeposits => revision >= 13;

    /// <summary>Only a direct selection names its agency in advance.</summary>
    public bool RefusesChoiceOutsideDirectSelection => revision >= 13;

    /// <summary>The items of a result notice cannot total more than the award.</summary>
    public bool ChecksNoticeTotal => revision >= 13;

    /// <summary>A sale confirmation has the time of the sealed offer that won, instead of the last open offer's.</summary>
    public bool DatesSaleBySealedOffer => revision >= 13;

    /// <summary>Whether a rule pack applies that names this first revision in its data.</summary>
    public bool Includes(int firstRevision) => revision.GetValueOrDefault() >= firstRevision;
}

/// <summary>The rules that a committee follows from its formation to its report.</summary>
/// <param name="edition">The recorded edition; null for the first.</param>
internal readonly struct CommitteeSwitches(int? edition)
{
    /// <summary>The edition of newly formed committees. From 12 on, it is the revision at their formation.</summary>
    public const int CurrentEdition = RuleSwitches.CurrentRevision;

    /// <summary>Bidders explain abnormally low prices before the review closes.</summary>
    public bool ExplainsLowPricesInReview => edition >= 2;

    /// <summary>The report lists changed scores.</summary>
    public bool ReportsChangedScores => edition >= 2;

    /// <summary>Hasty scoring is flagged.</summary>
    public bool FlagsHastyScoring => edition >= 2;

    /// <summary>Prices are corrected under the documents' rules, and confirmed before the review closes.</summary>
    public bool CorrectsPrices => edition >= 3;

    /// <summary>Every report waits a limited time for bid checking, and identifies the check that it used.</summary>
    public bool AwaitsEveryBidCheck => edition >= 4;

    /// <summary>Ties are resolved before the award. Only these results record their edition.</summary>
    public bool ResolvesTies => edition >= 5;

    /// <summary>In government procurement, the purchaser checks qualifications before the committee forms.</summary>
    public bool AwaitsQualificationCheck => edition >= 5;

    /// <summary>A failed lot is attributed to the platform, not to the member who signed last.</summary>
    public bool HidesLastSigner => edition >= 5;

    /// <summary>
    /// A vote for the chair goes to a person and ends when that person leaves, and the election has rounds. Before, a
    /// vote went to a seat number.
    /// </summary>
    public bool VotesForPeople => edition >= 8;

    /// <summary>Only an abnormal score can be amended, with a reason and towards the other members' scores.</summary>
    public bool RestrictsScoreAmendments => edition >= 8;

    /// <summary>A member can correct a sealed score sheet until the last sheet is in.</summary>
    public bool CorrectsSealedSheets => edition >= 8;

    /// <summary>Members can vote that a score is abnormal.</summary>
    public bool VotesOnAbnormalScores => edition >= 8;

    /// <summary>A re-evaluation can be limited to some criteria and bids.</summary>
    public bool AllowsPartialReevaluation => edition >= 8;

    /// <summary>Blind scores have their own sheet, which is final once the bidders' names are disclosed.</summary>
    public bool HasFinalBlindSheet => edition >= 8;

    /// <summary>Opened score sheets stay open when the review is closed again.</summary>
    public bool KeepsOpenedSheets => edition >= 8;

    /// <summary>A finding is omitted once all its bidders are rejected or screened out.</summary>
    public bool OmitsFindingsOfRejectedBids => edition >= 8;

    /// <summary>The report lists the minority's views of the review.</summary>
    public bool ReportsMinorityViews => edition >= 8;

    /// <summary>The supervisor is warned if one member's outlying score decides the result.</summary>
    public bool WarnsOfDecisiveMember => edition >= 8;

    /// <summary>A member recorded as refusing to sign can still sign until the evaluation is complete.</summary>
    public bool AllowsLateSignature => edition >= 8;

    /// <summary>The committee can deny a price deduction, including that for domestic products.</summary>
    public bool DeniesPriceDeductions => edition >= 10;

    /// <summary>A procurement bid above the budget is invalid, even if it is below the ceiling.</summary>
    public bool RejectsBidsAboveBudget => edition >= 10;

    /// <summary>Signatures and recorded refusals end with the report that they were given for.</summary>
    public bool SignaturesEndWithReport => edition >= 12;

    /// <summary>The sealed report lists the replaced members.</summary>
    public bool PrintsReplacedMembers => edition >= 12;

    /// <summary>The sealed report says which passes of credit and deposits rest on the reviewers' own check.</summary>
    public bool PrintsUncheckedPasses => edition >= 12;

    /// <summary>Where seats are booked, reading bids and signing need presence or a recorded exception.</summary>
    public bool RequiresPresence => edition >= 12;

    /// <summary>A corrected price comes only from the bill; nobody types a total.</summary>
    public bool ComputesCorrectedPrices => edition >= 12;

    /// <summary>Overriding bid checking takes a majority: a new bill mapping, or a declined price correction.</summary>
    public bool MajorityOverridesBidCheck => edition >= 12;

    /// <summary>A price correction that the committee confirmed answers the arithmetic findings that it corrects.</summary>
    public bool CorrectionsAnswerFindings => edition >= 12;

    /// <summary>
    /// A score that the majority finds abnormal counts as the median, and votes on it outlast its correction. One
    /// member's change does not count when the same committee re-evaluates.
    /// </summary>
    public bool MajoritySettlesScores => edition >= 12;

    /// <summary>A time that the committee sets for a bidder leaves fair notice in working hours.</summary>
    public bool GivesFairTime => edition >= 13;

    /// <summary>A majority can overturn one member's act, and the report lists such acts.</summary>
    public bool MajorityOverturnsActs => edition >= 13;

    /// <summary>A report from which a majority dissents has no effect.</summary>
    public bool DiscardsDissentedReport => edition >= 13;

    /// <summary>A figure or a decision on a correction lapses if it needed a replaced member's vote.</summary>
    public bool VotesLapseWithMember => edition >= 13;

    /// <summary>Typed figures keep the benchmark within the ceiling, and exclude no bidder unheard.</summary>
    public bool ChecksFigures => edition >= 13;

    /// <summary>A bid that is rejected over its bidder's answer about its price still counts in the benchmark.</summary>
    public bool KeepsBenchmark => edition >= 13;

    /// <summary>A bid corrected to above the ceiling is rejected for that, even if the members also fail it.</summary>
    public bool KeepsCeilingGround => edition >= 13;

    /// <summary>A result whose first place depends on one person's act waits for the supervisor.</summary>
    public bool HoldsDecisiveActs => edition >= 13;

    /// <summary>A direct appointment of experts is reported, and is either approved or raises an alert.</summary>
    public bool ReportsAppointments => edition >= 13;

    /// <summary>The supervisor is warned of two identical score sheets that chance does not explain.</summary>
    public bool WarnsOfEqualPairs => edition >= 13;

    /// <summary>A sign of collusion that gained further facts is not also reported as closed in its earlier wording.</summary>
    public bool OmitsSupersededSigns => edition >= 13;

    /// <summary>Reports and notices print the quoted price beside a corrected one.</summary>
    public bool PrintsQuotedPrices => edition >= 12;

    /// <summary>The reader that decided whether the tender documents contain a bill.</summary>
    public ReaderEdition BillReader => edition switch
    {
        >= 12 => ReaderEdition.Fifth,
        >= 11 => ReaderEdition.Fourth,
        >= 9 => ReaderEdition.Third,
        >= 7 => ReaderEdition.Second,
        _ => ReaderEdition.First,
    };
}

/// <summary>The rules for reading and checking bidders' files. A report's rule pack names its reader edition.</summary>
internal static class ReaderSwitches
{
    extension(ReaderEdition edition)
    {
        /// <summary>Workbooks and zip packages may vary from the specified layout.</summary>
        public bool ToleratesVariations => edition >= ReaderEdition.Second;

        /// <summary>A missing or unreadable value is unknown, not zero or blank.</summary>
        public bool KeepsUnknownValues => edition >= ReaderEdition.Second;

        /// <summary>Subtotals are told apart from totals.</summary>
        public bool ReadsSubtotals => edition >= ReaderEdition.Second;

        /// <summary>Findings name the exceeded limit, the refused file or the corrected cells.</summary>
        public bool DetailsFindings => edition >= ReaderEdition.Second;

        /// <summary>A price of the wrong order of magnitude is flagged.</summary>
        public bool ChecksPriceMagnitude => edition >= ReaderEdition.Second;

        /// <summary>The codes of supplementary items are accepted.</summary>
        public bool AcceptsSupplementaryCodes => edition >= ReaderEdition.Second;

        /// <summary>A blank name or pricing standard is not a difference.</summary>
        public bool IgnoresBlankCoverFields => edition >= ReaderEdition.Second;

        /// <summary>A package's bill is chosen by content among the files with the best name.</summary>
        public bool FindsBillByContent => edition >= ReaderEdition.Second;

        /// <summary>The forms that pricing software exports are read, with up to the full number of sheets.</summary>
        public bool ReadsExportedForms => edition >= ReaderEdition.Third;

        /// <summary>.xls workbooks are read.</summary>
        public bool ReadsXls => edition >= ReaderEdition.Third;

        /// <summary>Cells with external links are read from their cached values. A link is never opened.</summary>
        public bool ReadsLinkedCells => edition >= ReaderEdition.Third;

        /// <summary>Bids are aligned with the tender's bill, which can justify a blank or negative value.</summary>
        public bool FollowsTenderBill => edition >= ReaderEdition.Third;

        /// <summary>The tender's bills are ranked, and a priced one stands in for a missing unpriced one.</summary>
        public bool RanksTenderBills => edition >= ReaderEdition.Third;

        /// <summary>A bill whose prices are all zero counts as unpriced.</summary>
        public bool TreatsZeroAsUnpriced => edition >= ReaderEdition.Third;

        /// <summary>A document's format is detected from its content, and OFD is read.</summary>
        public bool DetectsDocumentFormat => edition >= ReaderEdition.Third;

        /// <summary>Each unread file is reported, and the package's other files are still read.</summary>
        public bool ReportsUnreadFiles => edition >= ReaderEdition.Third;

        /// <summary>XML bills and write-protected workbooks are read, and other formats are recognized.</summary>
        public bool ReadsMoreBillFormats => edition >= ReaderEdition.Fourth;

        /// <summary>An interpretation of a layout is tested by whether the figures add up.</summary>
        public bool TestsReading => edition >= ReaderEdition.Fourth;

        /// <summary>Arithmetic checks allow for the precision of the figures and for rounded totals.</summary>
        public bool AllowsForRounding => edition >= ReaderEdition.Fourth;

        /// <summary>Sums and taxes are checked against the corrected rows too.</summary>
        public bool FollowsCorrectedRows => edition >= ReaderEdition.Fourth;

        /// <summary>Every non-competitive fee is protected, wherever the bill lists it.</summary>
        public bool ProtectsNonCompetitiveFees => edition >= ReaderEdition.Fourth;

        /// <summary>Similarity compares the visible content of each document, without boilerplate.</summary>
        public bool ComparesEachDocument => edition >= ReaderEdition.Fourth;

        /// <summary>The device that made a package is read.</summary>
        public bool ReadsDevice => edition >= ReaderEdition.Fourth;

        /// <summary>The reading is judged before the checks, and doubtful findings stay as unconfirmed.</summary>
        public bool ProvesReadingFirst => edition >= ReaderEdition.Fifth;

        /// <summary>Protected fees and provisional materials are checked against the rest of the bid.</summary>
        public bool ChecksProtectedAmounts => edition >= ReaderEdition.Fifth;

        /// <summary>Hidden cells, number formats, formulas and added remarks are checked.</summary>
        public bool ChecksDisplay => edition >= ReaderEdition.Fifth;

        /// <summary>Variants of fee names, punctuation and amounts in words are not differences.</summary>
        public bool AllowsOtherWording => edition >= ReaderEdition.Fifth;

        /// <summary>A rounded unit price excuses only a limited amount.</summary>
        public bool LimitsRoundingNotes => edition >= ReaderEdition.Fifth;

        /// <summary>Published prices are no sign of collusion, and a near-constant ratio is one.</summary>
        public bool ComparesOwnPrices => edition >= ReaderEdition.Fifth;

        /// <summary>One step reads a file's text, pictures and digest, and a failure leaves all three unread.</summary>
        public bool ReadsEachFileOnce => edition >= ReaderEdition.Sixth;

        /// <summary>A document that cannot be opened is reported even if it is outside the technical bid.</summary>
        public bool ReportsDamagedDocuments => edition >= ReaderEdition.Sixth;

        /// <summary>The bid letter's price is compared with the opening list.</summary>
        public bool ComparesBidLetter => edition >= ReaderEdition.Fifth;

        /// <summary>An irregularity of the tender's bill is excused however the bid spaces or punctuates the name.</summary>
        public bool ExcusesRewordedIrregularities => edition >= ReaderEdition.Sixth;

        /// <summary>
        /// Everything that a bid's bill and letter print is compared with the tender's, instead of being searched for
        /// listed words.
        /// </summary>
        public bool ComparesWholeBill => edition >= ReaderEdition.Sixth;

        /// <summary>Unit prices that follow a rival's in part, by sections or by a fixed amount are a signal.</summary>
        public bool FindsDerivedPrices => edition >= ReaderEdition.Sixth;
    }
}
