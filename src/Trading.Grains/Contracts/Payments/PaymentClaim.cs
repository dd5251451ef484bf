namespace Trading.Grains.Contracts;

/// <summary>The answer to a payer's record of a payment.</summary>
public enum ClaimStatus
{
    /// <summary>The payee has not answered (未经收款方确认).</summary>
    Unanswered,

    /// <summary>The payee denies the payment, and the supervising authority decides (收款方有异议).</summary>
    Disputed,

    /// <summary>The payee or the authority confirmed the payment (已确认).</summary>
    Confirmed,

    /// <summary>The authority found that the payment was not made (未予认定).</summary>
    Rejected,
}

/// <summary>A payment that the payer itself recorded, which the payee can confirm or dispute.</summary>
/// <param name="Number">The claim's number within its amount payable, starting at 1.</param>
/// <param name="IsCounted">Whether the amount counts as paid now.</param>
public sealed record PaymentClaim(int Number, PaymentNoted Payment, ClaimStatus Status, bool IsCounted)
{
    /// <summary>The time for the payee's answer. It is a platform default, after which the authority decides.</summary>
    internal static readonly TimeSpan AnswerTime = TimeSpan.FromDays(7);

    /// <summary>The reason given with the latest answer, or null.</summary>
    public string? Reason { get; init; }

    internal bool IsUndecided => Status is ClaimStatus.Unanswered or ClaimStatus.Disputed;

    /// <summary>Whether the payee disputes the claim or has not answered in time, so that the authority decides.</summary>
    public bool NeedsRuling(DateTimeOffset now) =>
        IsUndecided && !IsCounted && (Status == ClaimStatus.Disputed || now >= Payment.At + AnswerTime);
}
