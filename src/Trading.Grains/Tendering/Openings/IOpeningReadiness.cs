using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Openings;

/// <summary>Finds obstacles to an opening while they can still be removed.</summary>
public interface IOpeningReadiness
{
    /// <summary>Refuses a notice if too few custodians' certificates last until its opening.</summary>
    /// <exception cref="RefusedException">The notice must not be published.</exception>
    Task CheckNotice(PublishTender notice);

    /// <summary>Checks that the centre can sign throughout the decryption window, and that the sealed bids are intact.</summary>
    /// <exception cref="RefusedException">The opening must not begin.</exception>
    /// <exception cref="GrainBusyException">The bids are still being read; a retry continues to wait.</exception>
    Task CheckOpening(TenderId tender, LotId lot, Actor host, bool acceptDamage, CancellationToken cancellation);
}
