using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Application.Tendering.Openings;

/// <summary>
/// Finds the key tests that count for a tender's custodians: their test in this tender, or a recent test of the same
/// keys in another one.
/// </summary>
internal sealed class KeyTestQuery(ICustodyTestIndex tests, UserDirectory users, TimeProvider clock) : IPageQuery
{
    /// <summary>The number of days for which a test also counts for other tenders.</summary>
    public const int ValidDays = 30;

    /// <summary>Returns the test of each custodian that has one, by the custodian's number.</summary>
    public async Task<ImmutableDictionary<int, PassedKeyTest>> Of(TenderView tender)
    {
        if (tender is not { Policy: { } policy, Schedule: { } schedule })
        {
            return ImmutableDictionary<int, PassedKeyTest>.Empty;
        }

        var found = ImmutableDictionary.CreateBuilder<int, PassedKeyTest>();
        foreach (var custodian in PolicyRecord.Parse(policy).Custodians)
        {
            var state = tender.Custodians.FirstOrDefault(one => one.Number == custodian.Number);
            if (state?.AcceptedAt is { } accepted)
            {
                found[custodian.Number] = new PassedKeyTest(tender.Id, accepted);
            }
            else if (state?.Key is null && await FindRecentTest(custodian, schedule) is { } recent)
            {
                found[custodian.Number] = recent;
            }
        }

        return found.ToImmutable();
    }

    private async Task<PassedKeyTest?> FindRecentTest(Custodian custodian, ScheduleView schedule)
    {
        // No bid is encrypted after the deadline, so a test that counted then does not lapse.
        var now = clock.GetUtcNow();
        var until = now < schedule.Deadline ? now : schedule.Deadline;
        var since = until.AddDays(-ValidDays);
        var keys = new CustodianKeyPair(Notice.IdOf(custodian.SignCertificate), Notice.IdOf(custodian.EncryptCertificate));

        // The period can touch three months, because February is shorter.
        var test = tests.InMonthOf(until, keys) ?? tests.InMonthOf(until.AddDays(-ValidDays / 2), keys)
            ?? tests.InMonthOf(since, keys);
        return test?.At > since && await AreInUse(PartyId.Create(custodian.Code), keys, schedule.Opening) ? test : null;
    }

    /// <summary>Whether both keys are neither revoked nor replaced, and stay valid until the opening.</summary>
    private async Task<bool> AreInUse(PartyId party, CustodianKeyPair keys, DateTimeOffset opening) =>
        await users.View(party, CancellationToken.None) is { } view
        && view.Holders(Role.Custodian, opening).Any(holder => holder.Id == keys.Signing)
        && view.Live(keys.Encryption)?.IsGoodAt(opening) == true;
}
