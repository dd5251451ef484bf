using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Draws;

/// <summary>
/// An expert's entry in the pool's Merkle tree, written as one tab-separated line: the literal <c>expert</c>, number,
/// name, specialty, employer, person and certificate. Two optional fields follow: the exclusion reason, which may be
/// empty, and the region that shares the expert.
/// </summary>
public sealed record ExpertEntry(
    ExpertNumber Number, string Name, string Specialty, PartyId? Employer, PartyId Party, Digest Certificate, string? Reason = null,
    string? LentBy = null)
{
    private const string LinePrefix = "expert";

    public static ExpertEntry Of(Expert expert, string specialty, string? reason = null, string? lentBy = null) =>
        new(expert.Number, expert.Name, specialty, expert.Employer, expert.Party, expert.Certificate, reason, lentBy);

    public string ToLine() => string.Join('\t',
        new[]
        {
            LinePrefix, Number.Value, Name, Specialty, Employer?.Value ?? "", Party.Value, Certificate.ToString(),
            Reason ?? (LentBy is null ? null : ""), LentBy,
        }.Where(field => field is not null));

    /// <summary>Parses a line written by <c>ToLine</c>.</summary>
    /// <exception cref="FormatException">The line is not an expert entry.</exception>
    public static ExpertEntry Parse(string line)
    {
        var fields = line.Split('\t');
        return fields.Length is >= 7 and <= 9 && fields[0] == LinePrefix && Digest.TryParse(fields[6], out var certificate)
            ? new ExpertEntry(
                ExpertNumber.Create(fields[1]), fields[2], fields[3], fields[4].Length == 0 ? null : PartyId.Create(fields[4]),
                PartyId.Create(fields[5]), certificate, fields.ElementAtOrDefault(7) is { Length: > 0 } reason ? reason : null, fields.ElementAtOrDefault(8))
            : throw new FormatException("The line is not that of an expert.");
    }
}
