using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Law;

namespace Trading.Application.Complaints;

/// <summary>Inbox items for complaint cases that await the user, grouped by tender and titled by the next step.</summary>
internal sealed class ComplaintInbox(UserComplaintsQuery complaints) : IInboxSource
{
    /// <summary>Commands in priority order. The first available one is the case's next step.</summary>
    private static readonly string[] Steps =
        [
            "accept_complaint", "join_complaint", "correct_complaint", "carry_out_ruling", "reply_to_complaint",
            "end_examination", "issue_ruling", "serve_ruling", "publish_ruling"
        ];

    /// <summary>Picks the next step from the available commands, of which there must be at least one.</summary>
    public static string NextStep(ImmutableArray<string> available, bool needsCopies) =>
        needsCopies && available.Contains("send_copies") ? "send_copies"
        : Steps.FirstOrDefault(available.Contains) ?? available[0];

    public Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation) => Task.FromResult(
        from one in complaints.Active(visitor)
        let row = one.Row
        where row.IsWaiting && !row.Acts.IsEmpty
        let command = NextStep(row.Acts, row.Next?.Clock == ComplaintTimeLimitIds.Copies)
        select new InboxItem(command, one.Role, InboxSubject.OfTender(row.Matter.Tender.Value, row.Matter.Name) with { Transaction = row.Matter.Kind },
            ComplaintTaskLabels.Tasks.Title(command), $"/complaints/{row.Id}#{command}")
        {
            Part = row.Id.Value, Detail = row.Id.Value, Or = row.Acts.Remove(command), Due = row.Next?.Due.At, Article = row.Next?.Due.Article,
            Sentence = ComplaintTaskLabels.Tasks.Sentence(command),
        });
}
