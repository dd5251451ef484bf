using System.Collections.Immutable;

namespace Trading.Grains.Tenders;

/// <summary>
/// Determines why a bid could not be opened and who is responsible (电子招标投标办法 第三十一条; sealing.md C.3). The first cause
/// that applies is used. (1) The file was damaged in storage: never the bidder's fault. (2) The bidder did not supply
/// its decryption secret: the bidder's fault, unless the opening's host and the supervisor decide otherwise. (3) The
/// custodians supplied too few valid key shares: not the bidder's fault. (4) The file is malformed: the bidder's fault.
/// If none applies, the bid is opened.
/// </summary>
public static class DecryptionFailureAttribution
{
    /// <summary>The name of the bid part whose content is published once the bid has been opened.</summary>
    public const string PublicPart = "summary";

    /// <summary>
    /// The bidder supplied no valid decryption secret, either within the decryption window or through the fallback
    /// procedures.
    /// </summary>
    public const string NotReleased = "BIDDER_NOT_RELEASED";

    /// <summary>The decryption secret that the bidder supplied did not match its sealed file.</summary>
    public const string ReleaseBad = "BIDDER_RELEASE_BAD";

    /// <summary>The custodians supplied fewer valid key shares than are needed to decrypt the bid.</summary>
    public const string TooFewShares = "TOO_FEW_SHARES";

    /// <summary>The stored file does not match the receipt.</summary>
    public const string DamagedInStorage = "DAMAGED_IN_STORAGE";

    /// <summary>The sealed file that the bidder submitted is malformed: its contents are inconsistent.</summary>
    public const string FileMalformed = "BIDDER_FILE_MALFORMED";

    /// <summary>
    /// The file was decrypted, but its opening list (the bid summary read out at the opening) does not match the schema
    /// in the tender documents.
    /// </summary>
    public const string OpeningListMalformed = "BIDDER_OPENING_LIST_MALFORMED";

    /// <summary>
    /// Whether a bid failed to open because its own file is malformed. Anyone who has the bidder's and the custodians'
    /// decryption secrets can reproduce such a failure.
    /// </summary>
    public static bool IsCausedByFile(string? cause) => cause is FileMalformed or OpeningListMalformed;

    /// <summary>
    /// Returns who is responsible by default when a bid fails to open for the given cause; null if the cause is
    /// unknown.
    /// </summary>
    public static Attribution? AttributionOf(string cause) => cause switch
    {
        NotReleased or ReleaseBad or FileMalformed or OpeningListMalformed => Attribution.Bidder,
        TooFewShares or DamagedInStorage => Attribution.Platform,
        _ => null,
    };

    /// <summary>
    /// Returns why a bid cannot be opened if the bidder's decryption secret or the custodians' key shares are missing.
    /// Otherwise returns null, because only decrypting the files can show whether the bid opens.
    /// </summary>
    public static (string Cause, Attribution Attribution)? FixedCause(Tender tender, Lot lot, Bid bid)
    {
        var release = lot.Opening!.ReleaseOf(bid.Bidder);
        if (!release.IsReleased)
        {
            // If an amendment made the bid outdated, the bidder may leave it sealed without being at fault. The bid
            // then counts as withdrawn.
            var isExcused = AmendmentImpact.IsOutdated(tender, lot, bid.Bidder) || LostHistory.RulesOutBlame(tender, lot, bid.Bidder);
            var presumed = isExcused ? Attribution.Platform : Attribution.Bidder;
            return (release.LastFailure is null ? NotReleased : ReleaseBad, release.Decided?.Attribution ?? presumed);
        }

        return LacksShares(tender, lot, bid) ? (TooFewShares, Attribution.Platform) : null;
    }

    /// <summary>
    /// Whether a bid cannot be decrypted for lack of custodians' key shares. The bidder has released its own keys, but
    /// some part of the bid has too few valid shares. False if the bidder has supplied a plaintext copy, or the secret
    /// that the shares would have reconstructed.
    /// </summary>
    public static bool LacksShares(Tender tender, Lot lot, Bid bid) =>
        lot.Opening!.ReleaseOf(bid.Bidder) is { IsReleased: true, Copy: null, Secret: null }
        && bid.Parts.Any(part => CountValidShares(lot, bid, part.Part) < tender.Notice!.Policy.Threshold.Needed);

    /// <summary>
    /// Whether a bid's opening result is consistent with the recorded file digests, secrets and key shares.
    /// </summary>
    internal static bool MatchesEvidence(Tender tender, Lot lot, Bid bid, BidVerdict verdict)
    {
        var parts = verdict.Parts.IsDefault ? [] : verdict.Parts;
        if (!parts.IsEmpty && !parts.Select(part => part.Part).SequenceEqual(bid.Parts.Select(part => part.Part)))
        {
            return false;
        }

        var isCopy = lot.Opening!.ReleaseOf(bid.Bidder).Copy is not null;
        var isDamaged = !isCopy && parts.Zip(bid.Parts).Any(pair => pair.First.StoredSm3 != pair.Second.File);
        if (isDamaged)
        {
            return verdict is { Cause: DamagedInStorage, Attribution: Attribution.Platform };
        }

        if (FixedCause(tender, lot, bid) is { } fixedCause)
        {
            return verdict.Cause == fixedCause.Cause && verdict.Attribution == fixedCause.Attribution;
        }

        if (verdict.Cause is { } cause)
        {
            return cause is DamagedInStorage or FileMalformed or OpeningListMalformed
                && verdict.Attribution == AttributionOf(cause);
        }

        return verdict.Attribution is null && IsOpened(lot, bid, verdict, parts);
    }

    private static bool IsOpened(Lot lot, Bid bid, BidVerdict verdict, ImmutableArray<PartVerdict> parts) =>
        parts.Length == bid.Parts.Length
        && parts.Zip(bid.Parts).All(pair => pair.First.Cause is null && pair.First.ContentSm3 is not null
            && pair.First.PlaintextSm3 == SealedHeaderValidator.PlaintextDigestOf(pair.Second))
        && (parts.Any(part => part.Part == PublicPart)
            ? verdict.OpeningList is { } list && OpeningListReader.ErrorOf(lot.Terms!.OpeningList, list) is null
            : verdict.OpeningList is null);

    private static int CountValidShares(Lot lot, Bid bid, string part) =>
        lot.Opening!.Shares.Values.Count(shares => shares.HasGoodShare(bid.Bidder, part));
}
