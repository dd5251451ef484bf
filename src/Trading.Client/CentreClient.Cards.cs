using Trading.Client.Messages;
using Trading.Grains.Cards;
using Trading.Grains.Shell;

namespace Trading.Client;

/// <summary>
/// Client methods for supervision alerts (reminders, hints and suspected violations), which the API calls cards.
/// </summary>
public sealed partial class CentreClient
{
    /// <summary>Lists the supervision alerts that the caller may read.</summary>
    /// <param name="tender">The tender whose alerts to list, or null for all tenders.</param>
    public Task<CardList> Cards(TenderId? tender = null, int page = 1, CancellationToken cancellation = default) =>
        Send<CardList>(HttpMethod.Get, $"api/cards?page={page}{(tender is null ? "" : $"&tender={tender}")}", null, cancellation);

    /// <summary>Returns a supervision alert, which the API calls a card. The access is logged.</summary>
    /// <exception cref="CentreRefusedException">The alert does not exist, or the caller may not read it.</exception>
    public Task<CardView> Card(CardId card, CancellationToken cancellation = default) =>
        Send<CardView>(HttpMethod.Get, $"api/cards/{card}", null, cancellation);

    /// <summary>
    /// Creates a supervision alert for conduct that the centre's staff observed or that was reported to them.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<CardId> Note(ConductNote note, CommandId? id = null, CancellationToken cancellation = default) =>
        CreateAlert("note_conduct", note, id ?? NewCommandId(), cancellation);

    /// <summary>Committee member: sends a confidential letter to the supervisory authority.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<CardId> Write(MemberLetter letter, CommandId? id = null, CancellationToken cancellation = default) =>
        CreateAlert("write_to_authority", letter, id ?? NewCommandId(), cancellation);

    /// <summary>Sends a command for an alert.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(CardId card, CardCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand<object>(
            $"api/cards/{card}/acts/{GrainJson.NameOf(command.GetType())}",
            command is RespondToCard response ? response.Word : command,
            id,
            cancellation);

    private async Task<CardId> CreateAlert<TContent>(string commandName, TContent content, CommandId id, CancellationToken cancellation)
    {
        await PostCommand($"api/cards/acts/{commandName}", content, id, cancellation);
        return CardId.Of(Identity.Certificate.Id, id);
    }
}
