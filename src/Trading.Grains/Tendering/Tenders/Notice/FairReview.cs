using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>The result of a fair competition review.</summary>
public enum FairResult
{
    /// <summary>The documents meet the fair competition standards (符合公平竞争审查标准).</summary>
    Passed,

    /// <summary>The documents limit competition, but an exception allows it (适用例外规定).</summary>
    Exempt,

    /// <summary>The tenderee is not required to carry out a fair competition review.</summary>
    NotBound,
}

/// <summary>
/// The fair competition review (公平竞争审查) of the tender documents. It is itself part of the documents, which the tenderee
/// signs with the schedule. It contains the digest of the rest of the documents, so a change to them requires a new
/// review, unless an amendment keeps all terms.
/// </summary>
/// <param name="By">The name of the reviewer; null if no review is required.</param>
/// <param name="Rules">The regulations against which the documents were reviewed.</param>
/// <param name="Day">The date of the review, in Beijing time.</param>
/// <param name="Documents">SM3 of the documents that were reviewed.</param>
public sealed record FairReview(FairResult Result, string? By = null, string? Rules = null, DateOnly? Day = null, Digest? Documents = null)
{
    /// <summary>The maximum length, in characters, of the <c>By</c> and <c>Rules</c> texts.</summary>
    public const int MaximumText = 200;

    /// <summary>Returns the digest that a review of these documents must name.</summary>
    public static Digest DigestOf(TenderDocuments documents) => Notice.DigestOf(documents with { FairReview = null });

    /// <summary>
    /// Returns a refusal if the fair competition review is malformed, or if the documents have changed since it was
    /// made. Otherwise returns null.
    /// </summary>
    internal static Refusal? Check(TenderDocuments documents, DateTimeOffset at)
    {
        // Drafts require a review, but older clients can still publish without one.
        if (documents.FairReview is not { } review)
        {
            return null;
        }

        if (!Enum.IsDefined(review.Result))
        {
            return TenderRefusal.TermsMalformed.With("field", "fair_review");
        }

        if (review.Result == FairResult.NotBound)
        {
            var hasNoDetails = review == new FairReview(FairResult.NotBound);
            return hasNoDetails ? null : TenderRefusal.TermsMalformed.With("field", "fair_review");
        }

        if (!IsText(review.By) || !IsText(review.Rules) || review.Day is not { } day || day > BeijingDay.Of(at))
        {
            return TenderRefusal.TermsMalformed.With("field", "fair_review");
        }

        if (review.Documents != DigestOf(documents))
        {
            return TenderRefusal.FairReviewStale.With("documents", DigestOf(documents));
        }

        return null;
    }

    /// <summary>
    /// Whether an amendment keeps the published review, which still covers it because it changes no term.
    /// </summary>
    internal static bool IsKept(Tender tender, TenderDocuments amended) =>
        tender.Rules.KeepsFairReviewOfSameTerms && amended.FairReview is { } review
        && review == tender.Notice?.Documents.FairReview && MinorAmendments.KeepsTerms(tender, amended);

    private static bool IsText(string? text) => !string.IsNullOrWhiteSpace(text) && text.Length <= MaximumText && !text.Any(char.IsControl);
}
