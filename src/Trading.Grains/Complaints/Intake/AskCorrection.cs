using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>
/// Asks the complainant to correct the complaint (要求补正). Only one request is allowed, so it must list all defects.
/// </summary>
/// <param name="Until">The last day for the correction. It moves if it leaves under 30 working minutes.</param>
[Act("要求补正", "Asks the complainant to correct the complaint; allowed once.")]
[By(Role.Supervisor), At(ComplaintStage.Reviewing)]
public sealed record AskCorrection(string Text, DateOnly Until) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act)
    {
        if (complaint.Correction is not null)
        {
            return ComplaintRefusal.CorrectionAskedOnce;
        }

        if (!EnquiryRules.IsValidText(Text))
        {
            return ComplaintRefusal.CaseTextMalformed;
        }

        if (Until <= BeijingDay.Of(act.ReceivedAt))
        {
            return ComplaintRefusal.CaseDayImpossible;
        }

        var law = act.Law ?? LawInForce.OfRelease;
        var earliest = BeijingDay.Of(FairTime.Earliest(law.Calendar, act.ReceivedAt));
        var until = law.Switches.GivesFairTime && Until < earliest ? earliest : Until;
        return new CorrectionAsked(Text, until) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("要求补正", "Correction requested")]
[Visible(Visibility.Restricted)]
public sealed record CorrectionAsked(string Text, DateOnly Until) : ComplaintEvent
{
    internal override Complaint Evolve(Complaint complaint) => complaint with { Correction = this };
}
