using FsCheck;
using FsCheck.Fluent;

namespace Trading.Grains.Tests.AwardModel;

internal enum StepKind
{
    /// <summary>Somebody does a task from their inbox, which lets sequences reach the later states.</summary>
    Inbox,
    Wait,
    Publish,
    FormPanel,
    Vote,
    Recuse,
    Award,
    Shortlist,
    Draft,
    Sign,
    SignOnPaper,
    PublishContract,
    WinnerRefuses,
    TendereeRefuses,
    PassOver,
    OrderReevaluation,
    Evaluate,
    Annul,
    TerminateLot,
    RequestExtension,
    AnswerExtension,
    Object,
    WithdrawObjection,
    RejectObjection,
    UpholdObjection,
    RejectComplaint,
    UpholdComplaint,
    Suspend,
    Resume,
    Invoice,
    Pay,
    CancelContract,
    TerminateContract,
    LetContractStand,
    AgreeTermination,
    PayIn,
    ImportStatement,
    PrepareRefund,
    ReleaseRefund,
    Forfeit,
    WaiveForfeiture,
    ApplyDeposit,
    NoteRefund,
    HandOver,
    Close,
}

/// <summary>An attempt that the rules may accept or refuse. It is meaningful in every state, so sequences can shrink.</summary>
/// <param name="Lot">The lot's index.</param>
/// <param name="Choice">Selects the bidder, ground, remedy or number of days. Zero is the most ordinary choice.</param>
internal sealed record Step(StepKind Kind, int Lot = 0, int Choice = 0)
{
    public override string ToString() => $"{Kind}:{Lot}:{Choice}";

    public T Pick<T>(params IReadOnlyList<T> options) => options[Choice % options.Count];

    /// <summary>Makes a second choice that is independent of the first.</summary>
    public T PickAlso<T>(params IReadOnlyList<T> options) => options[Choice / 420 % options.Count];
}

/// <summary>The steps to try on the evaluated tender of a method.</summary>
internal sealed record Sequence(string Method, Step[] Steps)
{
    /// <summary>
    /// Each sequence starts with a few lawful steps, so that late states are common. It then omits about half of the kinds,
    /// so that the others meet more often.
    /// </summary>
    public static Arbitrary<Sequence> Any { get; } = Arb.From(
        from method in Gen.Elements<string>(EvaluatedTenders.Methods)
        from kinds in Gen.SubListOf<StepKind>(Enum.GetValues<StepKind>())
        from busyLot in Gen.Choose(0, 1)
        from start in Gen.Elements(
            "Inbox", "Wait", "Publish", "Publish RequestExtension", "Publish Wait Award", "Publish Wait Award Draft Sign",
            "Publish Wait Award WinnerRefuses", "Publish Wait Award Draft Sign Sign", "Publish Wait Award Draft Sign Sign Pay")
        from steps in (
            from kind in Gen.Frequency([.. kinds.Union([StepKind.Inbox]).Select(one => (WeightOf(one), Gen.Constant(one)))])
            from lot in Gen.Elements(busyLot, busyLot, busyLot, 1 - busyLot)
            from choice in Gen.Choose(0, 9_999)
            select new Step(kind, lot, choice)).ArrayOf(40)
        let opening = method.Contains("+panel", StringComparison.Ordinal)
            ? start.Replace("Wait Award", "Wait FormPanel Vote Vote Vote Wait Award", StringComparison.Ordinal) : start
        select new Sequence(method, [.. Parse($"{method} {opening}").Steps.Select(step => step with { Lot = busyLot }), .. steps]),
        Shrink);

    /// <summary>Reads the text that a failure prints, such as <c>works Publish Wait:0:2</c>.</summary>
    public static Sequence Parse(string text)
    {
        var words = text.Split(' ');
        return new(words[0],
        [
            .. from word in words[1..]
               let parts = $"{word}:0:0".Split(':')
               select new Step(Enum.Parse<StepKind>(parts[0]), int.Parse(parts[1], null), int.Parse(parts[2], null)),
        ]);
    }

    public override string ToString() => $"{Method} {string.Join<Step>(' ', Steps)}";

    private static int WeightOf(StepKind kind) => kind switch
    {
        StepKind.Inbox => 22,
        StepKind.Wait or StepKind.Forfeit or StepKind.Pay or StepKind.LetContractStand => 8,
        StepKind.Annul or StepKind.TerminateLot or StepKind.TendereeRefuses or StepKind.OrderReevaluation or StepKind.RejectComplaint => 1,
        _ => 4,
    };

    private static IEnumerable<Sequence> Shrink(Sequence sequence) =>
        from size in new[] { 16, 4, 1 }
        from start in Enumerable.Range(0, sequence.Steps.Length).Where(n => n % size == 0).Reverse()
        select sequence with { Steps = [.. sequence.Steps[..start], .. sequence.Steps.Skip(start + size)] };
}
