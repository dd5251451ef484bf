using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Codes;

/// <summary>Base type of deal code commands.</summary>
public abstract record CodeCommand
{
    private protected CodeCommand()
    {
    }

    internal abstract Decision<DealCodeEvent> Decide(DealCodeRegister book, CommandEnvelope<CodeCommand> act);
}

/// <summary>
/// Base type of deal code events, all of which are public. The JSON format is permanent and is checked against golden
/// files.
/// </summary>
public abstract record DealCodeEvent : IActEvent
{
    private protected DealCodeEvent()
    {
    }

    public required DateTimeOffset At { get; init; }

    public required Actor By { get; init; }

    /// <summary>Applies the event. Accepts any state and never throws.</summary>
    internal abstract DealCodeRegister Evolve(DealCodeRegister book);
}

/// <summary>Assigns a unified deal code (统一交易标识码) to a lot or auction once its notice is published.</summary>
/// <param name="Class">The transaction class code (交易分类码), such as <c>A03</c>.</param>
/// <param name="Operator">The trading system's operator (交易系统标识码).</param>
[Act("赋统一交易标识码", "Gives a lot or an auction its unified deal code.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record AssignCode(DealSubject Subject, string Class, PartyId Operator) : CodeCommand
{
    internal override Decision<DealCodeEvent> Decide(DealCodeRegister book, CommandEnvelope<CodeCommand> act)
    {
        // Deals are numbered separately for each trading system operator. Equal numbers do not clash, because the deal
        // code also contains the operator's unified social credit code.
        var number = book.Codes.Values.Count(code => code.Operator == Operator) + 1;
        if (!Subject.IsWhole || TransactionClass.Find(Class) is not { } @class || !CreditCode.IsValid(Operator.Value))
        {
            return DealCodeRefusal.CodeMalformed;
        }

        if (book.Codes.ContainsKey(Subject.Key))
        {
            return DealCodeRefusal.CodedAlready.With("code", book.Codes[Subject.Key]);
        }

        if (number > DealCode.LastNumber)
        {
            return DealCodeRefusal.NumbersUsedUp;
        }

        return new CodeAssigned(
            Subject, DealCode.Of(@class, Operator, book.Day, number)) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A unified deal code (统一交易标识码) was assigned to a lot or auction.</summary>
[Title("赋统一交易标识码", "Unified deal code assigned")]
public sealed record CodeAssigned(DealSubject Subject, DealCode Code) : DealCodeEvent
{
    internal override DealCodeRegister Evolve(DealCodeRegister book) => book with { Codes = book.Codes.SetItem(Subject.Key, Code) };
}
