using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Grains.Draws;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Application.Experts.Draws;

/// <summary>The form for an action that a user can take in a draw, in one role.</summary>
/// <param name="Actions">
/// The user's available actions and the data that they need. For a key-share holder, this includes the header of the
/// encrypted list of drawn experts.
/// </param>
internal sealed record DrawActionForm(DrawRoom Room, Role Role, string Command, DrawActions Actions)
{
    /// <summary>The form's key, which equals that of its inbox item.</summary>
    public string Key => $"{Command}-{Room.Terms.Tender}-{Room.Id}-{Role}".ToLowerInvariant();

    /// <summary>
    /// The encryption keys of the computers that may print the sealed letter, which lists the drawn experts.
    /// </summary>
    public ImmutableArray<EncryptionRecipient> Printers { get; init; } = [];

    /// <summary>
    /// The view model for a command in one of the draw's three commit-reveal rounds; null for any other command.
    /// </summary>
    public DrawStepViewModel? Step => DrawStepViewModel.RoundOf(Command) is null ? null
        : new DrawStepViewModel(
            Key, Command, Room.Id.Value, Role, Actions.Needed, Actions.Parties, Actions.OthersMayActAt,
            ImmutableDictionary<int, ImmutableArray<EncryptionRecipient>>.Empty);

    /// <summary>A fingerprint that changes when the form's content changes.</summary>
    public string Print =>
        Step?.Print
        ?? $"{Room.Sheets} {Room.Reprint} {Room.Appointment?.AskedAt:O} {Room.Cancellation} {Room.Letter?.Number} {Room.Letter?.Sent.Length} {Room.Letter?.Step}";

    /// <summary>
    /// Whether the user may skip this action. For example, printing the sealed letter with the draw's result needs
    /// approval from two key-share holders. It is optional until one of them approves, and is then required of the
    /// other.
    /// </summary>
    public bool IsOptional => Command == Actions.Option || (Actions.Also.Contains(Command) && Room.Letter is not { Step: null }) || IsRare;

    /// <summary>Whether the action is rarely needed, so that its form is collapsed.</summary>
    public bool IsRare => Actions.Rare.Contains(Command);

    /// <summary>
    /// Returns the user's forms; null if the user is not involved in this draw. Their data is read from the grain after
    /// the actions, because the draw index may not yet have the request or letter that an action needs.
    /// </summary>
    public static async Task<ImmutableArray<DrawActionForm>?> Of(IEnumerable<Actor> actors, IDrawGrain grain)
    {
        ImmutableArray<DrawActionForm>? forms = null;
        foreach (var actor in actors.Where(one => DrawParties.Roles.Contains(one.Role) || one.Role == Role.Attestation))
        {
            if (await grain.ActionsOf(actor) is { } actions && await grain.View() is { } room)
            {
                forms =
                [
                    .. forms ?? [],
                    .. CommandsOf(actions)
                        .Where(command =>
                            command != "commit_secret"
                            || actions.Parties.All(party => party.EncryptionCertificate is not null))
                        .Select(command => new DrawActionForm(room, actor.Role, command, actions))
                ];
            }
        }

        return forms;
    }

    private static IEnumerable<string> CommandsOf(DrawActions actions) =>
        new[] { actions.Command }.Concat(actions.Asked).Append(actions.Option).Concat(actions.Also).Concat(actions.Rare).OfType<string>();
}
