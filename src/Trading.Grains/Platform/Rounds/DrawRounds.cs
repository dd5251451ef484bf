using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Outages;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Rounds;

/// <summary>The state of a draw's three rounds, shared by draws of coefficients, experts and agencies.</summary>
public sealed record DrawRounds
{
    /// <summary>The commands that <see cref="NextOf"/> returns.</summary>
    internal static readonly ImmutableArray<string> Commands =
        ["commit_draw", "hand_in_draw_envelope", "reveal_draw", "recover_draw_reveal"];

    public ImmutableSortedDictionary<int, PartyCommitted> Commits { get; init; } = ImmutableSortedDictionary<int, PartyCommitted>.Empty;

    /// <summary>The text of the draw's <c>draw/1</c> record; null until all parties have committed.</summary>
    public string? Record { get; init; }

    /// <summary>
    /// The parties that sent their commitment again, because they had encrypted their secret's shares to the wrong
    /// recipients.
    /// </summary>
    public ImmutableArray<int> Readdressed { get; init; } = [];

    public ImmutableSortedDictionary<int, SignedText> Envelopes { get; init; } = ImmutableSortedDictionary<int, SignedText>.Empty;

    public ImmutableSortedDictionary<int, SecretRevealed> Reveals { get; init; } = ImmutableSortedDictionary<int, SecretRevealed>.Empty;

    /// <summary>The decrypted shares that parties submitted to recover another party's unrevealed secret.</summary>
    public ImmutableArray<ShareOpened> Shares { get; init; } = [];

    /// <summary>
    /// The time of the last step, from which the next step's timeout is measured; null before the first step.
    /// </summary>
    public DateTimeOffset? LastStep { get; init; }

    /// <summary>Whether a pause has stopped the timeout.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WasPaused { get; init; }

    /// <summary>Restarts the timeout after a suspension, so that the suspension makes no party late.</summary>
    public DrawRounds Resume(DateTimeOffset at) =>
        LastStep is null ? this : this with { LastStep = at, WasPaused = WasPaused || PausedClock.IsStopped(at) };

    /// <summary>
    /// The deadline after which a party that has not completed its round counts as unresponsive; null if no round is
    /// running.
    /// </summary>
    internal DateTimeOffset? Deadline => IsDone ? null : LastStep + DrawRoundRules.Patience;

    internal DrawRounds After(RecordedOutage outage) => MoveDeadline(end =>
        outage.Pause is null ? outage.Extend(end) : PausedClock.Stop(end, DrawRoundRules.Patience, outage.Outage));

    internal DrawRounds MoveDeadline(Func<DateTimeOffset, DateTimeOffset> move)
    {
        if (Deadline is not { } deadline)
        {
            return this;
        }

        var moved = move(deadline);
        return this with { LastStep = moved - DrawRoundRules.Patience, WasPaused = WasPaused || PausedClock.IsStopped(moved) };
    }

    /// <summary>A step does not start a timeout that is stopped, or that was announced for later.</summary>
    private DateTimeOffset TimeoutStart(DateTimeOffset step) => WasPaused ? ServiceOutage.Later(step, LastStep) : step;

    public bool IsRevealing => Envelopes.Count == DrawParties.Names.Length;

    public bool IsDone => Reveals.Count == DrawParties.Names.Length;

    /// <summary>The revealed secrets, ordered by party number.</summary>
    public ImmutableArray<Digest> Secrets => [.. Reveals.Values.Select(one => one.Reveal)];

    /// <summary>
    /// Whether party <c>by</c> has submitted the share that it holds of <c>party</c>'s draw secret. Shares allow a
    /// secret to be recovered if its owner does not reveal it.
    /// </summary>
    public bool HasShare(int party, int by) => Shares.Any(share => (share.Party, share.OpenedBy) == (party, by));

    /// <summary>
    /// Returns the hash with which a party committed to its secret for the draw. If the stored statement cannot be
    /// parsed, the recorded data is corrupt.
    /// </summary>
    public Digest CommitmentOf(int party) => DrawCommitRecord.Parse(Commits[party].Statement.Text).Commit;

    /// <summary>
    /// Returns the name of the command that a party can send next, or null if it must wait for the other parties.
    /// </summary>
    public string? NextOf(int party, DateTimeOffset now)
    {
        var hasTimedOut = now >= LastStep + DrawRoundRules.Patience;
        if (Record is null)
        {
            return Commits.ContainsKey(party) ? null : "commit_draw";
        }

        if (!IsRevealing)
        {
            if (!Envelopes.ContainsKey(party))
            {
                return "hand_in_draw_envelope";
            }

            if (hasTimedOut)
            {
                return "recover_draw_reveal";
            }

            return null;
        }

        if (!Reveals.ContainsKey(party))
        {
            return "reveal_draw";
        }

        var owesShare = Commits.Keys.Any(other => !Reveals.ContainsKey(other) && !HasShare(other, party));
        if (owesShare || hasTimedOut)
        {
            return "recover_draw_reveal";
        }

        return null;
    }

    /// <summary>Whether the command would act for another party that still has time to act itself.</summary>
    internal bool IsEarlyRecovery(string command, DateTimeOffset now) =>
        command == "recover_draw_reveal" && now < LastStep + DrawRoundRules.Patience;

    /// <summary>
    /// Applies an event to the state of the rounds. Voiding a draw resets the state, so that the draw can restart under
    /// a new number.
    /// </summary>
    public static DrawRounds Evolve(DrawRounds rounds, RoundEvent @event) => @event switch
    {
        PartyCommitted e when rounds.Record is not null =>
            rounds with { Commits = rounds.Commits.SetItem(e.Party, e), Readdressed = rounds.Readdressed.Add(e.Party) },
        PartyCommitted e => rounds with { Commits = rounds.Commits.SetItem(e.Party, e), LastStep = rounds.TimeoutStart(e.At) },
        RecordFixed e => rounds with { Record = e.Record },
        EnvelopeHandedIn e => rounds with { Envelopes = rounds.Envelopes.SetItem(e.Party, e.Statement), LastStep = rounds.TimeoutStart(e.At) },
        ShareOpened e => rounds with { Shares = rounds.Shares.Add(e) },
        SecretRevealed e => rounds with { Reveals = rounds.Reveals.SetItem(e.Party, e), LastStep = rounds.TimeoutStart(e.At) },
        _ => new DrawRounds(),
    };
}
