using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Complaints;
using Trading.Grains.Shell;

namespace Trading.Application.Complaints;

/// <summary>Finds the complaint cases that a user may read in any of their roles, without duplicates.</summary>
internal sealed class UserComplaintsQuery(IComplaintIndex complaints) : IPageQuery
{
    /// <summary>Returns the active cases, most urgent first, and then the finished ones.</summary>
    public LazyPagedList<ComplaintRow> All(CurrentUser visitor) =>
        complaints.FinishedFor([.. visitor.InEachRole]).Prepend([.. Active(visitor).Select(one => one.Row)]);

    public ImmutableArray<(Role Role, ComplaintRow Row)> Active(CurrentUser visitor) =>
    [
        .. visitor.Roles.SelectMany(role => complaints.ActiveFor(visitor.As(role)).Select(row => (Role: role, Row: row)))
            .OrderByDescending(one => one.Row.IsWaiting).ThenByDescending(one => one.Row.Acts.Length).DistinctBy(one => one.Row.Id)
            .OrderByDescending(one => one.Row.IsWaiting)
            .ThenBy(one => one.Row.Next?.Due.At ?? DateTimeOffset.MaxValue)
            .ThenByDescending(one => one.Row.ChangedAt),
    ];
}
