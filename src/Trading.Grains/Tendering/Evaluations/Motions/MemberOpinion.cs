namespace Trading.Grains.Evaluations;

/// <summary>One member's written reason for a vote, or its dissent from a report.</summary>
/// <param name="Member">The seat number.</param>
public sealed record MemberOpinion(int Member, string Text);
