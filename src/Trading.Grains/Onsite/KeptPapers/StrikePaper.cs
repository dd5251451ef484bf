using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.KeptPapers;

/// <summary>Marks a document as filed in error (标记误存). It is no longer public, but stays listed and stored.</summary>
[Act("标记误存的资料", "Marks a document as filed in error, with a reason; nothing is deleted.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record StrikePaper(int Number, string Reason) : KeptPaperCommand
{
    internal override Decision<DocumentFilingEvent> Decide(PaperFolder folder, CommandEnvelope<KeptPaperCommand> act)
    {
        if (!folder.Papers.IsEmpty && CentreRefusal.Check(folder.Centre, act.Actor) is { } elsewhere)
        {
            return elsewhere;
        }

        if (!PaperFolder.IsLine(Reason))
        {
            return DocumentFilingRefusal.KeptPaperTextWrong.With("field", "reason");
        }

        var isFiledAndAccessible = folder.Papers.Any(one =>
            one.Number == Number
            && one.Withdrawn is null
            && DocumentFilingRules.MayAccess(act.Actor.Role, one.Paper.Kind));
        if (!isFiledAndAccessible)
        {
            return DocumentFilingRefusal.KeptPaperUnknown.With("number", Number);
        }

        return new PaperStruck(Number, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("标记误存的资料", "Tender material marked as stored by mistake")]
[Visible(Visibility.Restricted)]
public sealed record PaperStruck(int Number, string Reason) : DocumentFilingEvent
{
    internal override PaperFolder Evolve(PaperFolder folder) =>
        folder with { Papers = [.. folder.Papers.Select(one => one.Number == Number ? one with { Withdrawn = new PaperWithdrawal(At, By, Reason) } : one)] };
}
