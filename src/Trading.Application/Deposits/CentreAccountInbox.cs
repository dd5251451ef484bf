using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.CentreAccounts;
using Trading.Grains.Ledgers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;

namespace Trading.Application.Deposits;

/// <summary>Asks finance to confirm a deposit account that a colleague has entered.</summary>
internal sealed class CentreAccountInbox(IGrainFactory grains, InstalledCentres centres) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        if (!visitor.Is(Role.Finance))
        {
            return [];
        }

        var (actor, found) = (visitor.As(Role.Finance), new List<InboxItem>());
        foreach (var centre in centres.All.Where(one => actor.Serves(one.Id)))
        {
            if (await grains.GetGrain<ICentreAccountGrain>(centre.Word).Read() is { Entered: not null } state)
            {
                var address = $"/deposits/account?centre={centre.Word}";
                found.Add(new("confirm_centre_account", Role.Finance, InboxSubject.General, "复核中心保证金账户", address)
                {
                    Part = centre.Word, Or = ["withdraw_centre_account"],
                    Wait = state.IsEnteredBy(actor) ? InboxBlockReason.Of(LedgerRefusal.CentreAccountOfOwn) : null,
                });
            }
        }

        return found;
    }
}
