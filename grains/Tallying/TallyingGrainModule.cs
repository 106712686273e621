using Actors.Privacy;

namespace Actors.Tallying;

/// <summary>Registers the settings, stores and jobs for check-in.</summary>
public sealed class TallyingGrainModule : IGrainModule
{
    public ModuleSchema Schema { get; } =
        new("tallying", typeof(TallyingGrainModule).Assembly)
        {
            Rebuilds =
            [
                AttendeeNameRebuild.Rebuild,
                TicketMailRebuilds.Names,
                TicketMailRebuilds.SentTimes,
                VisitTotalsRebuild.Rebuild,
            ],
            Withdrawals = TallyingRestoreKinds.Withdrawals,
            Losses = TallyingRestoreKinds.Losses,
        };

    public ProductModule Product => TallyingProduct.Module;

    public void AddSettings(SettingsCatalog settings) =>
        settings
            .Add<TallyingOptions>()
            .AddRemovedSettings(
                "Tally:AttendeeListTimeout",
                "Tally:BulkScanWait",
                "Tally:CounterInterval",
                "Tally:CountsInterval",
                "Tally:FanOut",
                "Tally:LateAfter",
                "Tally:PushInterval",
                "Tally:PushPageSize",
                "Tally:RecentEvents",
                "Tally:RecentWindow",
                "Tally:SyncSpan"
            );

    public void AddSiloServices(IServiceCollection services)
    {
        services.AddMetrics();
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<CertificateSecrets>();
        services.AddInstruments<TallyingInstruments>();
        services.AddPlacementDirector<CampaignPlacement, CampaignPlacementDirector>();
        services.AddSingleton<IIncomingGrainCallFilter, RegroupingFilter>();
        services.AddGrainService<ScanGateway>();
        // Orleans logs the ring range of a grain service in the service's own category.
        services.AddLogging(logging => logging.AddFilter(typeof(ScanGateway).FullName, LogLevel.Warning));
        services.AddSingleton<LocalScanGateway>();
        services.AddSingleton<EntryRulesCache>();
        services.AddSingleton<ScanDecider>();
        services.AddSingleton<StayAmender>();
        services.AddSingleton<CertificateWriter>();
        services.AddSingleton<SyncProcessor>();
        services.AddSingleton<ConflictNotifier>();
        services.AddSingleton<CampaignRecords>();
        services.AddSingleton<ErasureRepeater>();
        services.AddTransient<SpeedMonitor>();
        services.AddTransient<DeviceTracker>();
        services.AddTransient<LinkEndTracker>();
        services.AddTransient<OccupancyTracker>();
        services.AddTransient<LifecycleTracker>();
        services.AddSingleton<WalkInIssuer>();
        services.AddSingleton<SignUpTickets>();
        services.AddSingleton<DateChanges>();
        services.AddSingleton<SignUpFollowUps>();
        services.AddSingleton<IMailReviewer, SignUpNoticeReviewer>();
        services.AddSingleton<IMailReviewer, OutboxReviewer>();
        services.AddSingleton<IMailReviewer>(provider => provider.GetRequiredService<PassReminders>());
        services.AddSingleton<AnonymisationMailer>();
        services.AddSingleton<IMailReviewer>(provider => provider.GetRequiredService<AnonymisationMailer>());
        services.AddSingleton<CampaignRetention>();
        services.AddSingleton<SignUpRetention>();
        services.AddSingleton<BulkActionRetention>();
        services.AddSingleton<BulkStepLimiter>();
        services.AddSingleton<ChangeOperation>();
        services.AddSingleton<WithdrawalOperation>();
        services.AddSingleton<UndoOperation>();
        services.AddSingleton<CounterCache>();
        services.AddSingleton<ShopTicketMatcher>();
        services.AddSingleton<ShopOrderPlanner>();
        services.AddSingleton<ShopOrderWriter>();
        services.AddSingleton<ShopRulesWriter>();
        services.AddSingleton<ShopPreviewer>();
        services.AddSingleton<ShopTicketRemover>();
        services.AddTransient<ShopOrderFeed>();
        services.AddTransient<ShopPace>();
        services.AddSingleton<PretixHttp>().AddSingleton<IShop, PretixShop>();
        services.AddSingleton<ShopScanSender>();
        services.AddSingleton<ShopScanReceiver>();
        services.AddTransient<ReaderGossip>();
        services.AddTransient<PageFeed>();
        services.AddHostedService<AttendanceIndexer>();
        services.AddHostedService<LogRetention>();
        services.AddHostedService<AttendeeReminderJob>();
        services.AddHostedService<PassReminderJob>();
    }

    public void AddStores(IServiceCollection services) =>
        services
            .AddSingleton(new MaskedPrefixes("/pointage/code/", "/sign-ups/"))
            .AddSingleton(TallyingMailKinds.TestTicket)
            .AddTallyWebhooks()
            .AddSingleton(new SecretGrainState("campaign", typeof(CampaignState)))
            .AddSingleton<ITallyLog, TallyLog>()
            .AddSingleton<PassageStore>()
            .AddSingleton<BulkScanStore>()
            .AddSingleton<WalkInStore>()
            .AddSingleton<SpeedWarningStore>()
            .AddSingleton<LinkDatesStore>()
            .AddSingleton<RecoveryStore>()
            .AddSingleton<ShopScanStore>()
            .AddSingleton<ShopScanOverviewStore>()
            .AddSingleton<CertificateStore>()
            .AddSingleton<ChangedCampaigns>()
            .AddSingleton<BarcodeStore>()
            .AddSingleton<ReadinessStore>()
            .AddSingleton<DismissalStore>()
            .AddSingleton<CampaignStore>()
            .AddSingleton<CampaignOverviewStore>()
            .AddSingleton<AttendanceStore>()
            .AddSingleton<VisitStore>()
            .AddSingleton<ArrivalStore>()
            .AddSingleton<VisitorCounter>()
            .AddSingleton<VisitorCountStore>()
            .AddSingleton<VisitorReader>()
            .AddSingleton<DateFigureStore>()
            .AddSingleton<BreakdownCompleter>()
            .AddSingleton<AttendancePreserver>()
            .AddSingleton<RegisterStore>()
            .AddSingleton<RegisterTickStore>()
            .AddSingleton<RegisterReader>()
            .AddSingleton<AttestationReader>()
            .AddSingleton<SessionAttendanceStore>()
            .AddSingleton<SessionPlaceStore>()
            .AddSingleton<SessionRunStore>()
            .AddSingleton<RollStore>()
            .AddSingleton<ConflictStore>()
            .AddSingleton<AttendanceBacklog>()
            .AddSingleton<AttendanceIndex>()
            .AddSingleton<TicketStore>()
            .AddSingleton<EventSessionStore>()
            .AddSingleton<SessionWriter>()
            .AddSingleton<SessionSeriesStore>()
            .AddSingleton<ScheduleStore>()
            .AddSingleton<Tickets>()
            .AddSingleton<PassStore>()
            .AddSingleton<TicketTimesStore>()
            .AddSingleton<MovePlanner>()
            .AddSingleton<ImportBaselineStore>()
            .AddSingleton<ImportProgressStore>()
            .AddSingleton<ImportTicketStore>()
            .AddSingleton<TicketSearchStore>()
            .AddSingleton<ImportTicketLoader>()
            .AddSingleton<ImportPlanLoader>()
            .AddSingleton<ImportWriter>()
            .AddSingleton<ImportJournal>()
            .AddSingleton<ImportJournalStore>()
            .AddSingleton<TicketUsageStore>()
            .AddSingleton<TicketCountStore>()
            .AddSingleton<TicketDeleter>()
            .AddSingleton<TicketUndoer>()
            .AddSingleton<BulkActionStore>()
            .AddSingleton(new SecretGrainState(ShopState.Name, typeof(ShopState)))
            .AddSingleton<ShopTicketStore>()
            .AddSingleton<ShopOverviewStore>()
            .AddSingleton<DataGenerationStore>()
            .AddSingleton<DataGenerations>()
            .AddSingleton<AttendeeRecordStore>()
            .AddSingleton<CertificateCopyStore>()
            .AddSingleton<CertificateEraser>()
            .AddSingleton<AttendeeErasures>()
            .AddSingleton<IPersonalDataHandler, AttendeeDataHandler>()
            .AddSingleton<PlaceStore>()
            .AddSingleton<PlaceTicketStore>()
            .AddSingleton<SignUpStore>()
            .AddSingleton<SignUpAnswerStore>()
            .AddSingleton<SignUpAnswerPublisher>()
            .AddSingleton<TicketOriginStore>()
            .AddSingleton<ShownAnswerStore>()
            .AddSingleton<SignUpPageStore>()
            .AddSingleton<SignUpWriter>()
            .AddSingleton<BookingStore>()
            .AddSingleton<BuyerCopyStore>()
            .AddSingleton<BookingWriter>()
            .AddSingleton<BookingTransfers>()
            .AddSingleton<BuyerDataHandler>()
            .AddSingleton<IPersonalDataHandler>(provider => provider.GetRequiredService<BuyerDataHandler>())
            .AddSingleton<SignUpRecordStore>()
            .AddSingleton<SignUpDataHandler>()
            .AddSingleton<IPersonalDataHandler>(provider => provider.GetRequiredService<SignUpDataHandler>())
            .AddSingleton<CompanionDataHandler>()
            .AddSingleton<IPersonalDataHandler>(provider => provider.GetRequiredService<CompanionDataHandler>())
            .AddSingleton<LostTicketStore>()
            .AddSingleton<IPersonalDataHandler, LostTicketDataHandler>()
            .AddSingleton<ICopyEraser, MailboxQuotaEraser>()
            .AddSingleton<IMailHistory, FormerAddresses>()
            .AddSingleton<CampaignLifecycleStore>()
            .AddSingleton<CampaignRetentionStore>()
            .AddSingleton<LogRetentionStore>()
            .AddSingleton<CampaignErasureStore>()
            .AddSingleton<CampaignEraser>()
            .AddSingleton<IPersonalDataHandler>(provider => CreateHandler(provider, CampaignErasure.Anonymisation))
            .AddSingleton<IPersonalDataHandler>(provider => CreateHandler(provider, CampaignErasure.Deletion))
            .AddSingleton(TallyingErasureCaveats.IssuedCodes)
            .AddSingleton(TallyingErasureCaveats.OfflineScanner)
            .AddSingleton(TallyingRetention.Campaigns)
            .AddSingleton(TallyingRetention.ScanLog)
            .AddSingleton<SnapshotStore>()
            .AddSingleton<MailboxQuotaStore>()
            .AddSingleton<SignUpNotices>()
            .AddSingleton<SignUpMailer>()
            .AddSingleton<TicketMailCounter>()
            .AddSingleton<OutboxStore>()
            .AddSingleton<RequestedMailReader>()
            .AddSingleton<HolderLanguageStore>()
            .AddSingleton<OutboxRetention>()
            .AddSingleton<ScheduleNotices>()
            .AddSingleton<ChangeAudiences>()
            .AddSingleton<EventChangeNotices>()
            .AddSingleton<AttendeeReminders>()
            .AddSingleton<PassReminderStore>()
            .AddSingleton<IMailHistory>(provider => provider.GetRequiredService<PassReminderStore>())
            .AddSingleton<PassReminders>()
            .AddSingleton<AttendeeMessageStore>()
            .AddSingleton<AudienceStore>()
            .AddSingleton<TicketMailStore>();

    private static CampaignErasureHandler CreateHandler(IServiceProvider provider, CampaignErasure erasure) =>
        ActivatorUtilities.CreateInstance<CampaignErasureHandler>(provider, erasure);
}
