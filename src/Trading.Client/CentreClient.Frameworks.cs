using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Evaluation;
using Trading.Grains.Frameworks;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>Returns the public view of a framework agreement.</summary>
    public Task<FrameworkView> Framework(FrameworkId framework, CancellationToken cancellation = default) =>
        Send<FrameworkView>(HttpMethod.Get, $"api/frameworks/{framework}", null, cancellation);

    /// <summary>
    /// Returns the caller's own view of a framework agreement: the available actions, and the requests that the caller
    /// may read.
    /// </summary>
    public Task<OwnFrameworkView> Mine(FrameworkId framework, CancellationToken cancellation = default) =>
        Send<OwnFrameworkView>(HttpMethod.Get, $"api/frameworks/{framework}/mine", null, cancellation);

    /// <summary>Lists the latest call-offs, newest first.</summary>
    public Task<ImmutableArray<CallOffView>> CallOffs(FrameworkId framework, CancellationToken cancellation = default) =>
        Send<ImmutableArray<CallOffView>>(HttpMethod.Get, $"api/frameworks/{framework}/call-offs", null, cancellation);

    public Task<CallOffView> CallOff(FrameworkId framework, int number, CancellationToken cancellation = default) =>
        Send<CallOffView>(HttpMethod.Get, $"api/frameworks/{framework}/call-offs/{number}", null, cancellation);

    /// <summary>Starts a framework agreement. Called by the agreement's organiser.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Begin(FrameworkId framework, FrameworkNotice notice, CancellationToken cancellation = default) =>
        PostCommand(PathOf(framework, typeof(BeginFramework)), notice, null, cancellation);

    /// <summary>
    /// Adds the suppliers shortlisted in a supplementary tender to a framework agreement. Called by the agreement's
    /// organiser.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Supplement(FrameworkId framework, FrameworkSupplement supplement, CancellationToken cancellation = default) =>
        PostCommand(PathOf(framework, typeof(SupplementFramework)), supplement, null, cancellation);

    /// <summary>
    /// Sends a framework agreement command as is. Commands that have a separate request type have their own methods.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(FrameworkId framework, FrameworkCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand(PathOf(framework, command.GetType()), command, id, cancellation);

    /// <summary>Applies to join a framework agreement by signing and submitting the supplier's agreement.</summary>
    public Task<ActAnswer> Apply(FrameworkId framework, Agreement agreement, Digest? papers = null, CancellationToken cancellation = default) =>
        Execute(
            framework,
            new ApplyToFramework(
                agreement, SignConsent(RecordSubject.Framework, framework.Value, agreement.ToDigest()), papers),
            cancellation: cancellation);

    /// <summary>Organiser: admits a supplier by countersigning its agreement.</summary>
    public Task<ActAnswer> Admit(FrameworkId framework, Agreement agreement, CancellationToken cancellation = default) =>
        Execute(
            framework,
            new AdmitEntrant(
                agreement.Supplier, SignConsent(RecordSubject.Framework, framework.Value, agreement.ToDigest())),
            cancellation: cancellation);

    /// <summary>Admitted supplier: offers a unit price in second-round bidding.</summary>
    public Task<ActAnswer> Offer(FrameworkId framework, int number, Money price, CancellationToken cancellation = default) =>
        Execute(
            framework,
            new OfferInRound(
                new RoundOffer(number, price),
                SignConsent(RecordSubject.Framework, framework.Value, new RoundOffer(number, price).ToDigest())),
            cancellation: cancellation);

    /// <summary>Purchaser or supplier: signs a call-off's contract, built from its published result.</summary>
    /// <exception cref="CentreNotTrustedException">The call-off has no result.</exception>
    public async Task<ActAnswer> SignCallOff(FrameworkId framework, int number, CancellationToken cancellation = default)
    {
        var (terms, callOff) = ((await Framework(framework, cancellation)).TermsSm3, await CallOff(framework, number, cancellation));
        var order = callOff is { Award: { } award, Demand: var demand }
            ? new CallOffOrder(terms, number, callOff.Purchaser, award.Supplier, demand.Item, award.Product, demand.Need, demand.Quantity, award.Price)
            : throw new CentreNotTrustedException($"Call-off {number} of {framework} has no result to sign for.");
        return await Execute(
            framework,
            new SignCallOff(number, SignConsent(RecordSubject.Framework, framework.Value, order.ToDigest())),
            cancellation: cancellation);
    }

    /// <summary>
    /// Downloads a framework agreement's latest archive. The restricted version is for the organiser, supervisors and
    /// auditors.
    /// </summary>
    public Task<Stream> Record(FrameworkId framework, bool restricted = false, CancellationToken cancellation = default) =>
        Download($"api/frameworks/{framework}/{(restricted ? "restricted-record" : "record")}", cancellation);

    private static string PathOf(FrameworkId framework, Type command) => $"api/frameworks/{framework}/acts/{GrainJson.NameOf(command)}";
}
