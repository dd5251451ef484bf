using System.Collections.Immutable;
using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Grains.BankLayouts;

/// <summary>Saves a bank statement layout (保存流水格式), replacing any that has the same headings.</summary>
[Act("保存流水格式", "Saves the meaning of a bank statement's columns for all ledgers of the centre.")]
[By(Role.Finance)]
public sealed record SaveBankLayout(StatementMapping Mapping) : BankLayoutCommand
{
    public const int Limit = 50;

    internal override Decision<BankLayoutEvent> Decide(SavedBankLayouts saved, CommandEnvelope<BankLayoutCommand> act)
    {
        if (Mapping?.IsValid() != true)
        {
            return LedgerRefusal.BankLayoutInvalid;
        }

        if (Others(saved, Mapping).Any(other => other.Name == Mapping.Name))
        {
            return LedgerRefusal.BankLayoutNameTaken;
        }

        if (Others(saved, Mapping).Length >= Limit)
        {
            return LedgerRefusal.BankLayoutsFull;
        }

        return new BankLayoutSaved(Mapping) { At = act.ReceivedAt, By = act.Actor };
    }

    internal static ImmutableArray<StatementMapping> Others(SavedBankLayouts saved, StatementMapping mapping) =>
        saved.Mappings.RemoveAll(other => other.Matches(mapping.Columns.Select(column => column.Heading)));
}

[Title("保存流水格式", "Statement layout saved")]
[Visible(Visibility.Restricted)]
public sealed record BankLayoutSaved(StatementMapping Mapping) : BankLayoutEvent
{
    internal override SavedBankLayouts Evolve(SavedBankLayouts saved) => new(SaveBankLayout.Others(saved, Mapping).Add(Mapping));
}
