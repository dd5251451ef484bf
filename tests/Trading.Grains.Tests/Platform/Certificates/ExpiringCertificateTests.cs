using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Records;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Auctions;
using Trading.Grains.Tests.Records;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Certificates;

/// <summary>
/// A user's certificate can expire at any step of a tender, auction or draw. The user must be able to continue with a
/// replacement certificate. The replacement may have the same key, a new key or a successor company's credit code.
/// </summary>
public sealed class ExpiringCertificateTests
{
    /// <summary>The kind of replacement certificate.</summary>
    public enum ReplacementCertificateKind
    {
        SameKey,
        NewKey,
        OtherCode,
    }

    private static readonly ImmutableDictionary<Proofs.Primitives.Digest, TestPerson> People = new[]
        {
            TestParticipants.Reception, TestParticipants.Host, TestParticipants.Officer, TestParticipants.Tenderee, TestParticipants.Supervisor,
        }.Concat(TestParticipants.Custodians).Concat(TestParticipants.Bidders).Concat(TestParticipants.Experts).ToImmutableDictionary(person => person.Sign.Id);

    [Theory]
    [InlineData(ReplacementCertificateKind.SameKey)]
    [InlineData(ReplacementCertificateKind.NewKey)]
    [InlineData(ReplacementCertificateKind.OtherCode)]
    public void Every_tender_command_works_with_a_replacement_certificate(ReplacementCertificateKind next)
    {
        foreach (var (before, envelope) in TenderStageFixture.Recorded.Acts)
        {
            AssertWorksWithReplacement(before, envelope, next, TenderRules.Decide);
        }
    }

    [Theory]
    [InlineData(ReplacementCertificateKind.SameKey)]
    [InlineData(ReplacementCertificateKind.NewKey)]
    [InlineData(ReplacementCertificateKind.OtherCode)]
    public void Every_draw_command_works_with_a_replacement_certificate(ReplacementCertificateKind next)
    {
        foreach (var (before, envelope) in DrawArchiveFixture.Called.Story.Acts)
        {
            AssertWorksWithReplacement(before, envelope, next, DrawRules.Decide);
        }
    }

    [Theory]
    [InlineData(ReplacementCertificateKind.SameKey)]
    [InlineData(ReplacementCertificateKind.NewKey)]
    [InlineData(ReplacementCertificateKind.OtherCode)]
    public void Every_auction_command_works_with_a_replacement_certificate(ReplacementCertificateKind next)
    {
        foreach (var (before, envelope) in new[] { AuctionArchiveFixture.Sold, AuctionArchiveFixture.Lottery, AuctionArchiveFixture.Reserved }.SelectMany(scene => scene.Story.Acts))
        {
            AssertWorksWithReplacement(before, envelope, next, (state, renewed) =>
            {
                // An auction identifies a bidder by the certificate used in its application, so the bidder must present
                // the replacement certificate before sending the command.
                if (renewed.Actor.Role == Role.Bidder && state.BidderOf(renewed.Actor.Party) is not null)
                {
                    var shown = Assert.IsType<Decision<AuctionEvent>.Accepted>(
                        AuctionRules.Decide(state, renewed with { Command = new PresentCertificate(ReplacementFor(envelope.Actor, envelope.ReceivedAt, next).Pem) }));
                    state = shown.Events.Aggregate(state, Auction.Evolve);
                }

                return AuctionRules.Decide(state, renewed);
            });
        }
    }

    /// <summary>Builds a full archive for each kind of certificate change during an auction.</summary>
    [Theory]
    [InlineData(ReplacementCertificateKind.SameKey, false, null)]
    [InlineData(ReplacementCertificateKind.NewKey, false, "the archive has no matching key replacement statement")]
    [InlineData(ReplacementCertificateKind.NewKey, true, "the archive has no matching key replacement statement")]
    [InlineData(ReplacementCertificateKind.OtherCode, false, "the archive does not show that")]
    public async Task After_a_certificate_change_the_auction_archive_verifies_only_with_proof_of_the_bidders_identity(ReplacementCertificateKind next, bool byOffices, string? expectedError)
    {
        Assert.Empty(await FailedChecks(BuildArchive(next, byOffices)));
        if (expectedError is not null)
        {
            Assert.Contains(expectedError, Assert.Single(await FailedChecks(BuildArchive(next, byOffices, isProved: false))), StringComparison.Ordinal);
        }

        static async Task<string[]> FailedChecks(byte[] zip)
        {
            using var record = ArchiveKinds.Open(new MemoryStream(zip), pinned: [TestParticipants.Issuers[0]]);
            return [.. (await ArchiveVerifier.VerifyAsync(record).ToListAsync()).Where(check => check.IsFailed).Select(check => $"{check.Id}: {check.Detail}")];
        }
    }

    /// <summary>
    /// Builds the archive of an auction during which the second bidder changes its certificate. The archive's log
    /// receives its trusted timestamp after the auction closes.
    /// </summary>
    internal static byte[] BuildArchive(ReplacementCertificateKind kind, bool byOffices, bool isProved = true, IReadOnlyCollection<(TakenList, byte[])>? revocations = null)
    {
        var (bidder, at) = (AuctionFixture.Bidder(2), AuctionFixture.Moments.Bidding.AddMinutes(1));
        var next = CreateReplacement(bidder, at.AddDays(-1), kind);
        TestPerson[] offices = byOffices ? [TestParticipants.Reception, TestParticipants.Officer] : [];
        CommandEnvelope<AuctionCommand> ByNext(CommandEnvelope<AuctionCommand> envelope) => envelope with { Actor = As(envelope.Actor, next, kind, byOffices ? true : null) };

        var scenario = AuctionFixture.Bidding();
        scenario = scenario.When(AuctionFixture.Offer(scenario.State, 1, at: at)).When(ByNext(AuctionFixture.ByBidder(2, new PresentCertificate(next.Pem), at)));
        scenario = scenario.When(ByNext(AuctionFixture.Offer(scenario.State, 2, at: at.AddMinutes(1), signer: next)));
        scenario = scenario.When(AuctionFixture.BySystem(new CloseAuction(), AuctionFixture.Moments.End.AddHours(1)));
        return TestArchiveWriter.Write(
            new RecordHead(RecordSubject.Auction, AuctionFixture.Id), StreamId.Of(AuctionGrain.Kind, AuctionFixture.Id), scenario.Events, restricted: false,
            [TestParticipants.Host, TestParticipants.Reception, TestParticipants.Officer, TestParticipants.Tenderee, TestParticipants.Supervisor, .. TestParticipants.Bidders, next],
            events => [(ArchivePaths.PrivateParts, PrivateEventDataFile.Write(events))],
            successions: kind == ReplacementCertificateKind.NewKey && isProved ? [CertificateRenewalFixture.Prove(bidder, next, at.AddDays(-1), offices)] : [],
            timestamps: tree => [ArchiveTimestampTests.Stamped(tree, AuctionFixture.Moments.End.AddHours(2))], revocations: revocations,
            changes: kind == ReplacementCertificateKind.OtherCode && isProved ? [(bidder.Party, Changed(bidder.Party, at.AddDays(-2)))] : []);
    }

    private static PartyEvent Changed(PartyId party, DateTimeOffset at) => new PartyChanged(
        Proofs.Primitives.Digest.OfUtf8("paper"), Trading.Grains.Law.BeijingDay.Of(at), "测试承继公司", CertificateRenewalFixture.SuccessorOf(party))
        {
            At = at, By = TestParticipants.Reception.As(Role.Reception),
        };

    private static void AssertWorksWithReplacement<TState, TCommand, TEvent>(
        TState before, CommandEnvelope<TCommand> envelope, ReplacementCertificateKind next, Func<TState, CommandEnvelope<TCommand>, Decision<TEvent>> decide)
    {
        if (!People.TryGetValue(envelope.Actor.Certificate, out var person) || (next == ReplacementCertificateKind.OtherCode && envelope.Actor.Party == TestParticipants.Centre))
        {
            return;
        }

        var replacement = ReplacementFor(envelope.Actor, envelope.ReceivedAt, next);
        var decided = decide(before, envelope with { Actor = As(envelope.Actor, replacement, next), Command = CertificateRenewalFixture.SignAgain(envelope.Command, person, replacement) });

        // A company that has a legal successor must enter new tenders and auctions under the successor's credit code,
        // so a first bid or an application under the old code is expected to be refused.
        var isEntry = envelope.Command is ApplyToBid || (envelope.Command is SubmitBid bid && (before as Tender)!.Lots[bid.Lot].Bids.GetValueOrDefault(envelope.Actor.Party) is null);
        var refusal = (decided as Decision<TEvent>.Refused)?.Refusal;
        Assert.True(
            refusal?.Code == (next == ReplacementCertificateKind.OtherCode && isEntry ? TenderRefusal.SuccessorBidsItself.Code : null),
            $"{envelope.Command!.GetType().Name} by {person.Sign.CommonName}: {refusal}");
    }

    /// <summary>
    /// Returns the caller's identity after logging in with the replacement certificate. The identity links to the
    /// caller's previous keys, unless the caller is a bidder using a successor company's certificate.
    /// </summary>
    private static Actor As(Actor actor, TestPerson next, ReplacementCertificateKind kind, bool? byOffices = null) => kind != ReplacementCertificateKind.OtherCode ? CertificateRenewalFixture.As(actor, next, byOffices)
        : (actor.Role == Role.Bidder ? actor with { Certificate = next.Sign.Id } : CertificateRenewalFixture.As(actor, next)) with { Successors = [CertificateRenewalFixture.SuccessorOf(actor.Party)] };

    private static TestPerson ReplacementFor(Actor actor, DateTimeOffset at, ReplacementCertificateKind kind) => CreateReplacement(People[actor.Certificate], at.AddHours(-1), kind);

    private static TestPerson CreateReplacement(TestPerson person, DateTimeOffset at, ReplacementCertificateKind kind) => kind switch
    {
        ReplacementCertificateKind.SameKey => CertificateRenewalFixture.OfSameKey(person, at),
        ReplacementCertificateKind.NewKey => CertificateRenewalFixture.OfNewKey(person, at),
        _ => CertificateRenewalFixture.OfSuccessor(person, at),
    };
}
