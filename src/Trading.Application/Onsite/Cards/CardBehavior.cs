using Trading.Application.Pipeline;
using Trading.Grains.Cards;
using Trading.Grains.Shell;

namespace Trading.Application.Onsite.Cards;

/// <summary>Hides an alert from callers who may not see it. A recorded refusal would reveal that it exists.</summary>
internal sealed class CardBehavior(IGrainFactory grains, TimeProvider clock) : ICommandBehavior
{
    public Type Family => typeof(CardCommand);

    public async Task Authorize(string key, Actor caller, Type command)
    {
        if (!command.IsAssignableTo(typeof(BeginningCommand))
            && (await grains.GetGrain<ICardGrain>(key).Read() is not { History.IsEmpty: false, IsSealed: false } card
                || !card.IsOpenTo(caller, clock.GetUtcNow())))
        {
            throw new RefusedException(CardRefusal.CardUnknown);
        }
    }
}
