using Trading.Grains.Evaluations;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Notifications;

/// <summary>
/// Builds messages for individual bidders. Sending a message reveals that the company has bid, so messages are sent
/// only after the lot's public bid opening, and never for a lot without one (招标投标法 第二十二条). They never include the text
/// of the committee's questions.
/// </summary>
public static class BidderNotifications
{
    /// <summary>
    /// Returns a bidder's messages, each with its send time: those due now, and reminders to send later if the bidder
    /// has not responded.
    /// </summary>
    public static IEnumerable<Notification> Of(
        TenderId tender,
        string name,
        TenderParticipantStatus status,
        IEnumerable<OwnClarification> questions,
        DateTimeOffset now)
    {
        var tasks = status.Tasks.Where(one => one.Role == Role.Bidder).Select(one => one.Task).ToList();
        var asked = questions.Where(one =>
            one.AnsweredAt is null
            && tasks.Exists(task =>
                task.Command == "answer_clarification" && task.Lot == one.Lot && task.Due == one.Until));
        return tasks.Select(OfTask).Concat(tasks.Select(OfInvitation)).Concat(tasks.Select(OfHearing))
            .Concat(asked.SelectMany(OfQuestion)).Concat(status.Letters.Select(OfLetter)).OfType<Notification>()
            .Where(news => !PausedClock.IsStopped(news.Until) && status.WereBiddersPublic(new LotId(news.Part!), news.At));

        Notification News(string key, MessageTemplate template, LotId lot, string link, DateTimeOffset at) =>
            new Notification($"{template.Name}\n{tender}\n{lot}\n{key}", template, link, at) { Role = Role.Bidder, Matter = tender.Value, Part = lot.Value }
                .With("name", name).With("tender", tender.Value).With("lot", lot.Value);

        Notification? OfTask(OpenTask task) => task is { Command: "release_bid" or "hand_in_secret", Lot: { } lot, Due: { } due }
            ? News($"{due.ToUnixTimeSeconds()}", TemplateOf(task), lot, $"/tenders/{tender}/lots/{lot}/release", now)
                .WithDeadline(due) with { Command = task.Command }
            : null;

        Notification? OfInvitation(OpenTask task) => task is { Command: "confirm_demonstration", Lot: { } lot, Due: { } start }
            ? News($"{start.ToUnixTimeSeconds()}", MessageTemplates.Demonstration, lot, "/desk", now).WithDeadline(start) with { Command = task.Command }
            : null;

        Notification? OfHearing(OpenTask task) => task is { Command: "answer_hearing", Lot: { } lot, Due: { } due }
            ? News(
                $"{due.ToUnixTimeSeconds()}", MessageTemplates.Hearing, lot, $"/tenders/{tender}/lots/{lot}/trouble",
                now).WithDeadline(due) with { Command = task.Command }
            : null;

        IEnumerable<Notification?> OfQuestion(OwnClarification question)
        {
            var halfway = question.AskedAt + (question.Until - question.AskedAt) / 2;
            // A clarification request produces a first message and a reminder halfway to the reply deadline. Once the
            // halfway point has passed, skip the first message.
            (MessageTemplate Template, DateTimeOffset At)[] times = [(MessageTemplates.Question, question.AskedAt), (MessageTemplates.QuestionAgain, halfway)];
            return times.Skip(now < halfway ? 0 : 1).Select(time =>
                News(
                    $"{question.Number}\n{question.Until.ToUnixTimeSeconds()}", time.Template, question.Lot, "/desk",
                    time.At)
                    .WithDeadline(question.Until) with { Command = "answer_clarification" });
        }

        Notification? OfLetter(OwnLetter letter) => letter.Kind switch
        {
            OwnLetterKind.Award => MessageTemplates.Won,
            OwnLetterKind.Result => MessageTemplates.Lost,
            OwnLetterKind.Failure or OwnLetterKind.Termination => MessageTemplates.NoAward,
            _ => null,
        } is { } template
            ? News($"{letter.At.ToUnixTimeMilliseconds()}", template, letter.Lot, $"{letter.Page}#own-letter", letter.At)
                .With("price", $"{letter.Price}") with { Details = ReasonsOf(letter) }
            : null;
    }

    /// <summary>
    /// Returns the messages that tell a bidder a lot's result and the deadline for objections. Only lots whose public
    /// bid opening named this bidder are included.
    /// </summary>
    public static IEnumerable<Notification> Results(TenderView tender, PartyId bidder)
    {
        foreach (var lot in tender.Lots.Where(lot => lot.Failure is null && OutboxAccess.BiddersOf(lot).Contains(bidder)))
        {
            if (lot.Result is { PublishedAt: { } published } result
                && (result.ObjectionsUntil?.At ?? result.Until) is { } until && !PausedClock.IsStopped(until))
            {
                var (template, page) = (MessageTemplates.ObjectionPeriod, $"/tenders/{tender.Id}/lots/{lot.Id}/results");
                yield return new Notification(
                    $"{template.Name}\n{page}\n{until.ToUnixTimeSeconds()}\n{published.ToUnixTimeSeconds()}",
                    template,
                    page,
                    published)
                {
                    Role = Role.Bidder, Matter = tender.Id.Value, Part = lot.Id.Value, Command = "read_result",
                    Details = result.Candidates.Contains(bidder)
                        ? new("贵单位是中标候选人。", "You are an award candidate.") : new("贵单位不是中标候选人。", "You are not an award candidate."),
                }.With("name", tender.Name).With("tender", tender.Id.Value).With("lot", lot.Id.Value).WithDayDeadline(until);
            }
        }
    }

    /// <summary>
    /// Returns the bidders named at a public opening. They get the same messages as the tender's followers, even if
    /// they do not follow it. For a message about the result, returns nobody, because each bidder gets its own result
    /// message.
    /// </summary>
    public static IEnumerable<PartyId> AdditionalRecipients(TenderView tender, Notification news, DateTimeOffset at) =>
        news.Template == MessageTemplates.Candidates || news.Template == MessageTemplates.Awarded || news.Template == MessageTemplates.Ended
            ? [] : tender.Lots.Where(lot => (lot.FirstOpening ?? lot.Opening)?.Began <= at).SelectMany(OutboxAccess.BiddersOf);

    private static MessageTemplate TemplateOf(OpenTask task) => task switch
    {
        { Command: "hand_in_secret" } => MessageTemplates.Secret,
        { MayBeObsolete: true } => MessageTemplates.ReleaseAfterRestore,
        _ => MessageTemplates.Release,
    };

    private static Wording? ReasonsOf(OwnLetter letter)
    {
        List<Wording> lines = [.. (letter.Faults ?? []).Select(fault => new Wording(
            $"投标被否决（{fault.Source}）：{string.Join('；', fault.Reasons)}", $"Your bid was rejected ({fault.Source}): {string.Join("; ", fault.Reasons)}"))];
        if (letter is { Kind: OwnLetterKind.Result, Rank: { } rank })
        {
            lines.Add(new Wording($"贵单位排名第 {rank}。", $"Your bid has rank {rank}."));
        }

        if ((letter.Reason ?? letter.Article) is { } reason)
        {
            lines.Add(new Wording($"原因：{reason}", $"Reason: {reason}"));
        }

        return lines.Count == 0
            ? null
            : new Wording(
                string.Join('\n', lines.Select(line => line.Chinese)),
                string.Join('\n', lines.Select(line => line.English)));
    }
}
