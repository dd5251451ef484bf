using Trading.Application.Platform;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Tasks;

/// <summary>
/// An inbox source whose items can hold up a tender, although another stream decides them: its drafts, expert draws and
/// deposits.
/// </summary>
internal interface INextStepSource : IPageQuery
{
    /// <summary>Returns the items about one tender that an office or party has in its inbox.</summary>
    Task<IEnumerable<InboxItem>> Of(TenderView tender, Actor owner);
}
