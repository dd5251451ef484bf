using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Trading.Application.Auctions;
using Trading.Application.Complaints;
using Trading.Application.Deposits;
using Trading.Application.Experts;
using Trading.Application.Feeds;
using Trading.Application.Notifications;
using Trading.Application.Onsite.Guests;
using Trading.Application.Onsite.Recordings;
using Trading.Application.Onsite.Seats;
using Trading.Application.Parties;
using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Application.Platform.Outages;
using Trading.Application.Tendering.Drafts;
using Trading.Application.Tendering.Evaluations;
using Trading.Application.Tendering.Notices;
using Trading.Grains.Feeds;
using Trading.Grains.Guests;
using Trading.Grains.Schedules;
using Trading.Grains.Workstations;

namespace Trading.Application;

public static class ApplicationSetup
{
    /// <summary>Registers the pipeline and every handler. The host supplies the interfaces that they depend on.</summary>
    public static IServiceCollection AddTradingApplication(this IServiceCollection services)
    {
        services.Add(CommandHandlerRegistry.FindImplementations<ICommandHandler>().Select(type => ServiceDescriptor.Singleton(typeof(ICommandHandler), type)));
        services.Add(CommandHandlerRegistry.FindImplementations<ICommandBehavior>()
            .Select(type => ServiceDescriptor.Singleton(typeof(ICommandBehavior), type)));
        return services
            .AddSingleton<CommitteePresenceTracker>()
            .AddSingleton<AuctionFirmQuery>()
            .AddSingleton<AuctionDepositService>()
            .AddSingleton<CallerUploads>()
            .AddSingleton<CommandPipeline>()
            .AddSingleton<CommandSender>()
            .AddSingleton<CommitteeFactsReader>()
            .AddSingleton<ComplaintFactsReader>()
            .AddSingleton<ContactAddressService>()
            .AddSingleton<EntryListQuery>()
            .AddSingleton<FormCommandSender>()
            .AddSingleton<GuestSeatService>()
            .AddSingleton<KeyShareHolderCandidateQuery>()
            .AddSingleton<LedgerFactsReader>()
            .AddSingleton<LedgerSynchronizer>()
            .AddSingleton<LotDepositReader>()
            .AddSingleton<LedgerOpener>()
            .AddSingleton<BuyerPaymentDueQuery>()
            .AddSingleton<NoticeSigner>()
            .AddSingleton<OfferRateLimiter>()
            .AddSingleton<LostActService>()
            .AddSingleton<SupervisedProcedureQuery>()
            .AddSingleton<OfferSubmissionService>()
            .AddSingleton<PendingCommandRunner>()
            .AddSingleton<UserDirectory>()
            .AddSingleton<RequestCertificateAuthenticator>()
            .AddSingleton<ReceiptSigner>()
            .AddSingleton<RecordingAccess>()
            .AddSingleton<OfferRefusalTracker>()
            .AddSingleton<CustodianLookup>()
            .AddSingleton<CertificateRenewalService>()
            .AddSingleton<ReviewFlagReader>()
            .AddSingleton<AlertReader>()
            .AddSingleton<SeatedExpertResolver>()
            .AddSingleton<SecretReuseCheck>()
            .AddSingleton<BankStatementLoader>()
            .AddSingleton<BankStatementRouter>()
            .AddSingleton<TenderRefundRecorder>()
            .AddSingleton<CommandHandlerRegistry>()
            .AddSingleton<IKeyHolderCertificateValidator, KeyHolderCertificateValidator>()
            .AddSingleton(provider => new OfferReceiptSigner(provider.GetRequiredService<ICentreKeys>().Signer))
            .AddSingleton<IRemoteBookingSynchronizer, RemoteBookingSynchronizer>()
            .AddSingleton<IFeedUserResolver, FeedUserResolver>()
            .AddSingleton(provider => new Lazy<ITimerScheduler>(provider.GetRequiredService<ITimerScheduler>))
            .AddSingleton(provider => new Lazy<IEntryAlertService>(provider.GetRequiredService<IEntryAlertService>))
            .AddHostedService<PendingCommandRecovery>();
    }
}
