using System.Collections.Frozen;
using Trading.Application.Platform;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Platform.Api;

/// <summary>
/// Maps refusal codes to HTTP statuses. A domain refusal is a conflict (409) unless listed here; the API's own refusals are all listed.
/// </summary>
internal static class RefusalStatusCodes
{
    /// <summary>The refusal codes that map to 403, because the caller is not permitted to perform the action.</summary>
    private static readonly string[] ForbiddenCodes =
    [
        "CentreElsewhere", "RoleNotAllowed", "PartyNotAllowed", "MandateMissing", "ActedInOtherDepartment",
        "CertificateNotActors", "CertificateOfAnother", "BidderBarred",
        "NotCustodian", "DrawNotParty", "NotCommitteeMember", "NotLeader", "NotPanelMember", "FindingOfAnother",
        "NotThisActor", "CertificateOfOther", "SelfGrant", "TestCaOff",
        "CodeNotYours", "DrawRoleOther", "DrawPartyOther", "NotThisRole", "EnteredBySame", "SelectionRoleOther",
        "SelectionPartyOther", "OnlyOwnAgency", "AgencyBarred",
        "OnlyOwnCertificate", "OwnOffice", "SecondOfficerNeeded",
        "PersonNeeded", "InvitationOfOther",
        "DutyRoleOther", "TradersOfOther", "ScoreRoleOther", "ScoreNeedsAnother", "CentreAccountOfOwn",
        "RecordingRoleOther", "NotRecordingKeeper", "NotAtThisSeat",
        "CalendarRoleOther", "HolidaysEnteredBySame", "StopOfAnother", "AuctionStopOfAnother", "AuctionAuthorityOther",
        "KeptPaperRoleOther", "NotThisPerson", "NotComplainant",
        "SubscriptionsOfOther", "LedgerRoleOther", "LedgerOfOthers", "BatchOfOwn", "PenaltyOfOther", "PenaltyDecidedBySame", "PapersOfOther",
        "ContractRoleOther", "ContractPartyOther", "PaperNotYours", "AgencySuspendedByAuthority",
        "CardRoleOther", "CardWriterNoMember", "CardNeedsAnother", "FrameworkRoleOther", "FrameworkPartyOther",
        "PurchaserNotCovered", "VenueRoleOther", "DossierRoleOther", "OutsideOfCase", "CountersignerIsCentre",
        "GuestRoleOther", "GuestCentreUnknown", "GuestCertificateEnded", "ComparerOther", "DoorRoleOther",
    ];

    /// <summary>The refusal codes that map to 404, because the requested item does not exist.</summary>
    private static readonly string[] NotFoundCodes =
        [
            "NotRegistered", "LotUnknown", "ObjectionUnknown", "UploadUnknown", "DocumentUnknown", "CertificateUnknown",
            "NoSession", "DraftUnknown", "NoticeUnknown",
            "SeatUnknown", "ClarificationUnknown", "FindingUnknown", "DrawUnknown", "ExpertUnknown", "PlanUnknown", "SelectionUnknown",
            "AgencyUnknown", "ReplacementUnknown", "SuccessionUnknown", "CustodianKeyUnknown", "SuccessorUnknown",
            "HolidayNoticeUnknown", "InvitationOver", "StopUnknown", "KeptPaperUnknown", "DisqualificationUnknown",
            "KeptPaperLotUnknown", "ComplaintUnknown", "MatterUnknown", "PaymentUnknown", "BatchUnknown",
            "WebhookUnknown", "VenueUnknown", "VolumeUnknown", "CaseUnknown", "GuestBookingUnknown",
            "WorkstationUnknown", "AdmissionUnknown", "FrameworkUnknown", "EntrantUnknown", "CallOffUnknown",
            "CreditListUnknown", "BankLayoutUnknown", "PenaltyUnknown", "PaperUnknown", "MessageUnknown",
            "CardUnknown", "CardTenderUnknown",
            "TraderUnknown", "DeductionUnknown",
            "NothingRecorded", "PlaybackUnknown", "PieceUnknown", "PieceNotStored",
            "ContractUnknown", "ContractPaperUnknown", "ContractPaymentUnknown", "PaymentClaimUnknown",
            "SecurityUnknown", "DeliveryUnknown", "GuaranteeUnknown", "ClaimUnknown"];

    /// <summary>
    /// The refusal codes that map to 422, because the command's content is invalid regardless of the current state.
    /// </summary>
    private static readonly string[] InvalidContentCodes =
    [
        "SealInvalid",
        "SiteVisitTimeWrong", "SiteVisitDuringSale", "SiteVisitFileWrong",
        "OneDayNeeded", "DayUnreadable", "PauseUnreadable", "LawPackUnknown", "ClockUnknown", "ClockNotInForce", "StartNotAsked",
        "CeilingAboveBudget", "CandidateDetailsMalformed", "DeductionNotClaimed", "RepresentativeUnpaid",
        "TermNotAllowed", "PlanMalformed", "PlanTooRecent", "OpinionsMissing", "PanelMalformed", "BallotMalformed", "BallotNotAsSealed",
        "SourceMalformed", "SourceSupplierBarred", "SourceOpinionsMissing", "EmergencyNotInForce", "AdditionsTooHigh", "SourceApprovalDay",
        "CentreUnknown", "RoleOfNoCentre", "CodeMalformed", "ParticularsMalformed", "AnswerMalformed",
        "CertificateMalformed", "CertificateUsage", "CertificateNotValid", "SignatureMissing", "SignatureInvalid",
        "StatementMalformed", "StatementDiffers", "StatementUnreadable", "StatementOfOther", "NameMissing", "PackUnknown",
        "LotsMalformed", "EstimateMissing", "TermsMalformed", "DrawRequestMalformed", "BondTooHigh", "CeilingMissing", "FairReviewStale", "PolicyMalformed",
        "ScheduleMalformed", "OpeningNotAtDeadline", "BeyondCalendar", "PreparationTooShort", "SaleTooShort", "PartsIncomplete",
        "FileSize", "HeaderMalformed", "HeaderDiffers", "HeaderCustodians", "HeaderBidderKeys", "FileNotUploaded",
        "SessionMalformed", "SuccessionMalformed", "PartialRelease", "SecretWrong", "ReasonMissing", "DrawRevealWrong", "DrawShareWrong", "CommitteeMalformed",
        "CommitteeSize", "CommitteeExperts", "CreditMalformed", "MarksMalformed", "BidUnknown", "GroundUnknown",
        "SheetNotAsCommitted", "ClarificationTime", "TextMalformed", "PublicityTooShort", "CreditCodeInvalid",
        "CertificateRefused",
        "ReevaluationScopeInvalid", "CorrectionMalformed", "DemonstrationTime", "DemonstrationRecordMalformed",
        "CertificatesDiffer", "ContactDiffers", "TooManyCertificates", "ReasonTooLong", "RoleNotGrantable", "NotAPerson",
        "RoleDoesNotFit", "KeeperUnfit", "HalfWrong", "EnvelopeUnreadable", "CopyMissing", "DigestDiffers", "CertifyMalformed",
        "CertifySignatureInvalid", "TendereeInvalid", "TemplateUnknown", "FieldUnknown", "FieldMalformed", "FileMalformed",
        "CustodianUnfit", "RemarksMissing", "DraftIncomplete", "RegistrationDiffers", "TextDiffers",
        "ResumptionTimeInvalid", "ReceiptInvalid", "ReceiptUnbound",
        "OutageMalformed", "NoticeMalformed", "PeriodMalformed", "PeriodOver", "ContactMalformed", "LookNeedsReason",
        "DrawTermsMalformed", "DrawTermsOther", "RoomNamed", "NamesHalfWrong", "ExpertMalformed", "ExpertTwice",
        "TooManyExperts", "TimeMalformed", "ReasonNeeded",
        "SelectionTermsMalformed", "SelectionTermsOther", "EntryTooShort", "KeeperCertificateNeeded", "QuoteWrong", "QuoteHalfWrong", "SelectionReasonNeeded",
        "FrameworkMalformed", "FrameworkGroundUnknown", "FrameworkTermTooLong", "OpenFrameworkIsDirect", "FrameworkStopTooLong",
        "InvitationMalformed", "InvitationTime", "WebhookAddressWrong",
        "SearchWrong", "VenueNameWrong", "CaseWithoutPaper", "CaseUnexplained", "CaseOfficersWrong", "CaseEndWrong",
        "CaseReaderWrong", "GuestRecordWrong", "GuestOfferWrong", "ComparisonMalformed", "ComparisonPageWrong",
        "BookingTimeWrong", "BookingUnexplained", "SeatCodeWrong", "ZoneNameWrong", "SeatsNotChosen", "LockerWrong",
        "DoorNoteWrong",
        "CardRowUnknown", "CardConcernsWrong", "CardChoiceWrong", "CardTextWrong", "CardLineWrong", "CardTimeWrong",
        "RatingMalformed", "AgencyMalformed", "CreditPointsMalformed", "ScoreMalformed",
        "ReplacementMalformed", "ChangeMalformed", "CertificateEnded",
        "DutyListInvalid", "TraderInvalid", "TraderIdentityInvalid", "TraderExpiryInvalid", "AuctioneersInvalid", "ScoreReasonMissing",
        "RecordingKeeperUnfit", "RecordingKeepersAlike", "PlaybackUnexplained", "KeeperEnvelopeWrong", "PieceEmpty",
        "PieceEndsFirst", "RecorderClockOff", "PieceBeyondBooking", "PieceNotSealed",
        "AccountMalformed", "LedgerReasonMissing", "BoxNotOpened", "BankFileUnreadable", "BankFileHeadingsUnknown",
        "BankFileTooLong", "BankFileBreaksOff", "BankFileAccountIsNumber", "BankFileAmountWrong", "BankFileTimeWrong",
        "BankFileColumnUnclear", "BankFileDirectionUnknown", "BankFileForeignCurrency", "BankLayoutInvalid", "BankLayoutNameTaken", "CreditColumnUnclear",
        "BankFileBalanceBroken", "BankFileSerialTwice", "BankFileOfOther", "OwnerUnknown", "HourOutside",
        "RefundsEmpty", "RefundDayPast", "RefundElsewhere", "InterestUnexplained", "ForfeitureGroundUnknown",
        "GuaranteeNotTaken", "ClaimTooHigh", "AnswerDayImpossible", "LedgerPapersMissing",
        "HolidayNoticeMalformed", "HolidayNoticeAhead", "HolidayYearOther", "HolidayTurned", "HolidayOfOtherYear",
        "SwappedDayWrong", "StatutoryDayMissing", "HolidayReasonMissing",
        "IdentityNumberExposed", "IndividualInvalid", "JointBidInvalid", "ArrivalInFuture", "AuctionDateTooEarly", "AuctionTermFixed",
        "AuctionStopNumberNeeded", "KeptPaperTextWrong", "KeptPaperDayAhead", "UnitNoteWrong", "KeptPaperFileUnknown",
        "StopEndImpossible", "CaseTextMalformed", "ComplaintGroundUnknown", "CaseNumberMissing", "CaseDayImpossible", "PartiesMissing", "OrdersMisplaced",
        "CreditListAhead", "CreditListUnreadable", "CreditColumnsMissing", "CreditCodesWrong", "CreditRowsWrong", "CreditListEmpty", "CreditTotalDiffers",
        "PenaltyMalformed", "PenaltyTooLong", "PenaltyReasonMissing", "PaperMalformed", "PaperOver", "PaperReasonMissing",
        "ContractMalformed", "DifferenceUnexplained", "ContractPaperMalformed", "SecurityMalformed", "PaymentMalformed", "FieldInvalid", "DeliveryMalformed",
    ];

    private static readonly string[] TooLargeCodes = ["DocumentTooLarge", "ChunkTooLarge", "QuotaExceeded", "BeyondSize"];

    private static readonly string[] UnauthorizedCodes =
    [
        "ChallengeUnknown", "OriginDiffers", "ChallengeDiffers", "LoginCertificateMalformed", "LoginCertificateExpired",
        "LoginCertificateNotYetValid", "LoginCertificateRefused", "LoginCertificateRevoked", "LoginCertificateRevokedByIssuer",
        "LoginSignatureInvalid", "NotRegisteredHere",
        "AuthenticatorNeeded", "OneTimeCodeNeeded", "OneTimeCodeWrong", "AdministratorLoginNeeded", "SessionDisplaced",
    ];

    private static readonly FrozenDictionary<string, int> Table = BuildTable();

    public static int Of(string code) => Table.GetValueOrDefault(code, StatusCodes.Status409Conflict);

    private static FrozenDictionary<string, int> BuildTable()
    {
        var table = new Dictionary<string, int>
        {
            [nameof(ApiRefusals.Malformed)] = StatusCodes.Status400BadRequest,
            [nameof(ApiRefusals.RoleUnclear)] = StatusCodes.Status400BadRequest,
            [nameof(ApiRefusals.BodyNotRead)] = StatusCodes.Status400BadRequest,
            [nameof(ApiRefusals.LoginNeeded)] = StatusCodes.Status401Unauthorized,
            [nameof(ApiRefusals.ForeignOrigin)] = StatusCodes.Status403Forbidden,
            [nameof(ApiRefusals.BidDownloadsDisabled)] = StatusCodes.Status403Forbidden,
            [nameof(ApiRefusals.RoleNotYours)] = StatusCodes.Status403Forbidden,
            [nameof(ExpiringSigningKey.CentreCertificateEnded)] = StatusCodes.Status503ServiceUnavailable,
            [nameof(StepUpRefusal.StepUpNeeded)] = StatusCodes.Status428PreconditionRequired,
            [nameof(StepUpRefusal.StepUpMalformed)] = StatusCodes.Status400BadRequest,
            [nameof(StepUpRefusal.StepUpOriginDiffers)] = StatusCodes.Status403Forbidden,
            [nameof(StepUpRefusal.StepUpCertificateDiffers)] = StatusCodes.Status403Forbidden,
            [nameof(StepUpRefusal.StepUpActDiffers)] = StatusCodes.Status422UnprocessableEntity,
            [nameof(StepUpRefusal.StepUpContentDiffers)] = StatusCodes.Status422UnprocessableEntity,
            [nameof(StepUpRefusal.StepUpCertificateRefused)] = StatusCodes.Status403Forbidden,
            [nameof(StepUpRefusal.StepUpSignatureInvalid)] = StatusCodes.Status422UnprocessableEntity,
            [nameof(StepUpRefusal.StepUpChallengeUnknown)] = StatusCodes.Status409Conflict,
            [nameof(ApiRefusals.NotFound)] = StatusCodes.Status404NotFound,
            [nameof(ApiRefusals.NotYetPublished)] = StatusCodes.Status404NotFound,
            [nameof(ApiRefusals.TooLarge)] = StatusCodes.Status413PayloadTooLarge,
            [nameof(ApiRefusals.MediaType)] = StatusCodes.Status415UnsupportedMediaType,
            [nameof(ApiRefusals.TooManyRequests)] = StatusCodes.Status429TooManyRequests,
            [nameof(ApiRefusals.TooManyOffers)] = StatusCodes.Status429TooManyRequests,
            [nameof(ApiRefusals.CreditSourceSilent)] = StatusCodes.Status502BadGateway,
            [nameof(ApiRefusals.TryAgain)] = StatusCodes.Status503ServiceUnavailable,
            [nameof(ApiRefusals.StoreFailed)] = StatusCodes.Status503ServiceUnavailable,
            [nameof(ApiRefusals.HsmUnavailable)] = StatusCodes.Status503ServiceUnavailable,
            [nameof(ApiRefusals.StoreDamaged)] = StatusCodes.Status500InternalServerError,
            [nameof(ApiRefusals.Failed)] = StatusCodes.Status500InternalServerError,
            ["LoginMalformed"] = StatusCodes.Status400BadRequest,
            ["TooManyChallenges"] = StatusCodes.Status429TooManyRequests,
            ["TooManyFailedLogins"] = StatusCodes.Status429TooManyRequests,
            ["TooManyOneTimeCodes"] = StatusCodes.Status429TooManyRequests,
            ["AdministratorAddressRefused"] = StatusCodes.Status403Forbidden,
            ["TooManyWebhookTests"] = StatusCodes.Status429TooManyRequests,
            ["CursorUnknown"] = StatusCodes.Status410Gone,
            ["FeedNotReady"] = StatusCodes.Status503ServiceUnavailable,
            ["RecordingStoreFull"] = StatusCodes.Status503ServiceUnavailable,
            ["RecordingStoreAway"] = StatusCodes.Status503ServiceUnavailable,
            ["TooManyUploads"] = StatusCodes.Status429TooManyRequests,
        };
        Add(ForbiddenCodes, StatusCodes.Status403Forbidden);
        Add(NotFoundCodes, StatusCodes.Status404NotFound);
        Add(InvalidContentCodes, StatusCodes.Status422UnprocessableEntity);
        Add(TooLargeCodes, StatusCodes.Status413PayloadTooLarge);
        Add(UnauthorizedCodes, StatusCodes.Status401Unauthorized);
        return table.ToFrozenDictionary();

        void Add(string[] codes, int status)
        {
            foreach (var code in codes)
            {
                table.Add(code, status);
            }
        }
    }
}
