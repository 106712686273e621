using Actors.Privacy;

namespace Actors.Tallying;

/// <summary>Registers the services that the tallying grains need in a silo.</summary>
internal static class TallyingServiceCollectionExtensions
{
    /// <summary>Adds gossip, background jobs and metrics. The host must register the options and storage.</summary>
    public static IServiceCollection AddTallying(this IServiceCollection services)
    {
        services.AddMetrics();
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<CertificateSecrets>();
        services.AddSingleton<TallyingInstruments>();
        services.AddSingleton<EntryRulesCache>();
        services.AddSingleton<ScanServices>();
        services.AddSingleton<WalkInMailer>();
        services.AddSingleton<AnonymisationMailer>();
        services.AddSingleton<CampaignRetention>();
        services.AddSingleton<GossipService>();
        services.AddHostedService(provider => provider.GetRequiredService<GossipService>());
        services.AddHostedService<AttendanceIndexer>();
        return services.AddHostedService<LogRetention>();
    }

    /// <summary>Adds the stores, which every process needs. Call it after registering the database.</summary>
    public static IServiceCollection AddTallyingStores(this IServiceCollection services) =>
        services
            .AddSingleton(new SecretGrainState("campaign", typeof(CampaignState)))
            .AddSingleton<ITallyLog, TallyLog>()
            .AddSingleton<PassageStore>()
            .AddSingleton<BulkScanStore>()
            .AddSingleton<WalkInStore>()
            .AddSingleton<SpeedWarningStore>()
            .AddSingleton<RecoveryStore>()
            .AddSingleton<CertificateStore>()
            .AddSingleton<BarcodeStore>()
            .AddSingleton<CampaignStore>()
            .AddSingleton<CampaignOverviewStore>()
            .AddSingleton<AttendanceStore>()
            .AddSingleton<ConflictStore>()
            .AddSingleton<AttendanceBacklog>()
            .AddSingleton<AttendanceIndex>()
            .AddSingleton<HolderStore>()
            .AddSingleton<ImportBaselineStore>()
            .AddSingleton<ImportProgressStore>()
            .AddSingleton<DataGenerationStore>()
            .AddSingleton<DataGenerations>()
            .AddSingleton<AttendeeRecordStore>()
            .AddSingleton<CertificateEraser>()
            .AddSingleton<AttendeeErasures>()
            .AddSingleton<IPersonalDataHandler, AttendeeDataHandler>()
            .AddSingleton<CampaignLifecycleStore>()
            .AddSingleton<CampaignRetentionStore>()
            .AddSingleton<CampaignErasureStore>()
            .AddSingleton<CampaignEraser>()
            .AddCampaignErasure(CampaignErasure.Anonymisation)
            .AddCampaignErasure(CampaignErasure.Deletion)
            .AddSingleton(TallyingRetention.Campaigns)
            .AddSingleton(TallyingRetention.ScanLog)
            .AddSingleton<SnapshotStore>()
            .AddSingleton<CodeMailStore>();

    private static IServiceCollection AddCampaignErasure(this IServiceCollection services, CampaignErasure erasure) =>
        services.AddSingleton<IPersonalDataHandler>(provider =>
            ActivatorUtilities.CreateInstance<CampaignErasureHandler>(provider, erasure)
        );
}
