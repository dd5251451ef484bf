using Trading.Application.Parties;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;

namespace Trading.Application.Onsite.Recordings;

/// <summary>Finds what the holders of the recording keys must do.</summary>
internal static class RecordingKeyTasks
{
    /// <summary>
    /// Returns the user's position among the recordings' key-share holders, starting at 1; 0 if the user holds no key
    /// share.
    /// </summary>
    public static int KeyHolderNumberOf(CurrentUser visitor, RecordingKeyShareHolders? keepers) =>
        keepers is null
            ? 0
            : RecordingKeyShareHolders.Roles.Where(visitor.Is)
                .Select(role => keepers.NumberOf(visitor.As(role)))
                .FirstOrDefault(number => number > 0);

    public static IEnumerable<TenderId> Renewals(IEnumerable<TenderRecordingSummary> tenders, RecordingKeyShareHolders holders, int holderNumber)
    {
        var currentKeys = holders.Keys;
        return tenders.Where(one =>
            one.Takes.Keys.Any(keys => keys != currentKeys)
            && RenewalStep.Of(one.Takes.Keys, one.Offer, currentKeys, holderNumber) is not null)
            .Select(one => one.Tender);
    }
}
