using Trading.Grains.Shell;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>Lets the evaluation room show a running call to those who have not joined it.</summary>
internal interface ICommitteeCallLookup
{
    int CountMembers(TenderId tender, LotId lot);
}
