using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Parties;

/// <summary>
/// 密钥接替: proof that an old and a new key belong to one person, verifiable with the certificates alone.
/// </summary>
/// <param name="Former">The certificate id of the old key.</param>
/// <param name="Successor">The certificate id of the new key.</param>
/// <param name="Statement">The key succession statement in the format succeed/1, with all its signatures.</param>
/// <param name="Offices">The confirming officers' certificates, PEM; null if the old key signed.</param>
public sealed record Succession(Digest Former, Digest Successor, SignedText Statement, ImmutableArray<string>? Offices = null)
{
    /// <summary>
    /// The minimum number of officers who must confirm the key holder's identity when the old key does not sign the
    /// statement.
    /// </summary>
    public const int Needed = 2;

    /// <summary>
    /// Validates the signed statement that replaces a user's old key with a new one. Returns null if it names this
    /// party and both keys and has all required signatures; otherwise returns the error.
    /// </summary>
    /// <param name="party">The key holder's party.</param>
    /// <param name="successor">The new key's certificate.</param>
    /// <param name="former">
    /// The old key's certificate. Used only if the old key signed the statement, instead of confirming officers.
    /// </param>
    public string? Fault(PartyId party, Certificate successor, Certificate? former)
    {
        if (Read(Statement) is not { } parsed || parsed.Party != party.Value || parsed.Former != Former || parsed.Successor != Successor)
        {
            return "the statement is malformed, or names another party or other keys";
        }

        var others = Offices is { } offices ? offices.Select(Certificate.FromPem).ToArray() : former is null ? [] : [former];
        var needed = Offices is null ? 1 : Needed;
        return others.DistinctBy(one => one.Id).Count() < needed || others.Any(one => one.Id == successor.Id)
            ? "too few signatures by keys other than the new one"
            : Statement.Check(others.Prepend(successor).Select(one => one.PublicKey), others.Length + 1) is { } fault ? fault.ToString()
            : null;
    }

    /// <summary>Parses the statement; returns null if it is invalid.</summary>
    public static SucceedRecord? Read(SignedText? statement)
    {
        try
        {
            return statement?.Text is { } text ? SucceedRecord.Parse(text) : null;
        }
        catch (RecordException)
        {
            return null;
        }
    }
}

/// <summary>
/// A person's request to replace an old key with a new one. It waits for officers to confirm the person's identity.
/// </summary>
/// <param name="Number">The request's sequence number, starting at 1.</param>
/// <param name="Until">The request's expiry time, exclusive.</param>
public sealed record AskedSuccession(
    int Number, Digest Former, TakenCertificate Certificate, SignedText Statement, ImmutableArray<Digest> Issuers, bool IsSitting,
    DateTimeOffset AskedAt, DateTimeOffset Until)
{
    /// <summary>
    /// How long a key succession request stays valid. It leaves the person time to visit the centre with identity
    /// documents.
    /// </summary>
    public static readonly TimeSpan Stay = TimeSpan.FromDays(30);

    /// <summary>The officers' signed confirmations of this key replacement, keyed by each officer's role.</summary>
    public ImmutableSortedDictionary<Role, SuccessionOffice> Confirmed { get; init; } = ImmutableSortedDictionary<Role, SuccessionOffice>.Empty;

    internal AskedSuccession Confirm(SuccessionConfirmed e) =>
        this with { Confirmed = Confirmed.SetItem(e.By.Role, new SuccessionOffice(e.Signature, e.Certificate)) };
}

/// <summary>An officer's signature and PEM certificate.</summary>
public sealed record SuccessionOffice(RecordSignature Signature, string Certificate);
