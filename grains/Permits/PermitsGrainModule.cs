using Actors.Http;
using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>Registers the settings, stores and jobs for permits.</summary>
public sealed class PermitsGrainModule : IGrainModule
{
    public static ProductModule Product { get; } = new("permits");

    public ModuleSchema Schema { get; } =
        new("permits", typeof(PermitsGrainModule).Assembly)
        {
            Rebuilds =
            [
                DossierSearchRebuild.Rebuild,
                PermitListRebuild.Rebuild,
                PermitMatchRebuild.Rebuild,
                PermitTotalsRebuild.Rebuild,
            ],
            Withdrawals = PermitsRestoreKinds.Withdrawals,
            Losses = PermitsRestoreKinds.Losses,
        };

    ProductModule IGrainModule.Product => Product;

    public void AddSettings(SettingsCatalog settings) =>
        settings
            .Add<PermitOptions>()
            .AddValidation<MailOptions>(MailTemplates.Validate)
            .AddAlternativeName("Public:TimeZone", "Permits:TimeZone")
            .AddRemovedSettings("Permits:FanOut", "Permits:SweepInterval")
            // Only a warning, because Kubernetes sets this variable for any service named "api".
            .AddIgnoredSetting("API_PORT", "To choose the port, set Urls, such as http://0.0.0.0:8080.");

    public void AddSiloServices(IServiceCollection services) =>
        services
            .AddSingleton<IPermitMailer>(provider => provider.GetRequiredService<PermitMailer>())
            .AddSingleton<IMailReviewer, AlertMailReviewer>()
            .AddSingleton<IMailReviewer, ReportMailReviewer>()
            .AddSingleton<IMailReviewer>(provider => provider.GetRequiredService<PermitReminders>())
            .AddSingleton<IMailReviewer>(provider => provider.GetRequiredService<InstructorMails>())
            .AddSingleton<IMailReviewer>(provider => provider.GetRequiredService<HolderMails>())
            .AddSingleton<InstructorMails>()
            .AddSingleton<AlertSweep>()
            .AddSingleton<PermitJobs>()
            .AddPermitStaffMails()
            .AddSingleton<ReportJobs>()
            .AddSingleton<ReportCorrections>()
            .AddSingleton<PermitReminders>()
            .AddSingleton<PermitCertificates>()
            .AddHostedService<PermitScheduler>()
            .AddHostedService<PermitCleanUp>();

    public void AddServices(IServiceCollection services) =>
        services
            .AddSingleton<WorkCalendar>()
            .AddSingleton<AlertRules>()
            .AddSingleton<DossierDecisions>()
            .AddSingleton<DossierPersistence>()
            .AddSingleton<PermitBatchWriter>()
            .AddSingleton<MailTemplates>()
            .AddSingleton<PermitMailer>()
            .AddSingleton<HolderMails>()
            .AddSingleton<HolderMailComposer>()
            .AddSingleton<ReportDocuments>()
            .AddSingleton<ReportRecipients>()
            .AddSingleton<ReportBuilder>()
            .AddSingleton<OverviewBuilder>()
            .AddSingleton<FigureObserver>()
            .AddSingleton<DossierSynchronizer>()
            .AddSingleton<SourceGaps>()
            .AddSingleton<PermitConfirmations>()
            .AddSingleton<DossierReader>()
            .AddSingleton<DossierLinkProvider>()
            .AddSingleton<InstructorMailSettings>()
            .AddOutboundConnections()
            .AddSingleton<SourceHttpClient>()
            .AddSingleton<KintoClient>()
            .AddSingleton<KintoSource>()
            .AddSingleton<DemarcheDossierWriter>()
            .AddSingleton<IDossierSourceProvider, DossierSourceProvider>()
            .AddSingleton<EarlierSourceDossiers>()
            .AddInstruments<PermitInstruments>();

    public void AddStores(IServiceCollection services) =>
        services
            .AddSingleton(new MaskedPrefixes("/apt_validity_check/") { MasksRestOfPath = true })
            .AddSingleton(new MaskedPrefixes("dossier/dossier:"))
            .AddSingleton<WebhookEventType>(PermitWebhookEvents.Issued)
            .AddSingleton<WebhookEventType>(PermitWebhookEvents.Changed)
            .AddSingleton<WebhookEventType>(PermitWebhookEvents.Renewed)
            .AddSingleton<WebhookEventType>(PermitWebhookEvents.Withdrawn)
            .AddSingleton<WebhookEventType>(PermitWebhookEvents.Reinstated)
            .AddSingleton<WebhookEventType>(PermitWebhookEvents.Deleted)
            .AddSingleton<WebhookEventType>(PermitWebhookEvents.Erased)
            .AddSingleton<WebhookEventType>(AlertWebhookEvents.Opened)
            .AddSingleton(DossierSourceStore.TokenColumn)
            .AddSingleton<DossierStore>()
            .AddSingleton<DossierQueries>()
            .AddSingleton<DossierSourceStore>()
            .AddSingleton<AlertStore>()
            .AddSingleton<DossierSearchStore>()
            .AddSingleton<PermitStore>()
            .AddSingleton<PermitRegister>()
            .AddSingleton<OfficeDetailStore>()
            .AddSingleton<PublicDetails>()
            .AddSingleton<PermitKindStore>()
            .AddSingleton<PermitNumbers>()
            .AddSingleton(PermitNumbers.KeySetting)
            .AddSingleton<PermitCandidates>()
            .AddSingleton<RetiredPermits>()
            .AddSingleton<UnfinishedPermitImports>()
            .AddSingleton<ReportStore>()
            .AddSingleton<IMailFailureRecorder, FailedHolderMails>()
            .AddSingleton<FailedPermitMails>()
            .AddSingleton<IMailFailureRecorder>(provider => provider.GetRequiredService<FailedPermitMails>())
            .AddSingleton<FigureStore>()
            .AddSingleton<PermitReminderStore>()
            .AddSingleton<ScheduleRunStore>()
            .AddSingleton<DossierCopies>()
            .AddSingleton<IPersonalDataHandler, DossierHandler>()
            .AddSingleton<IPersonalDataHandler, DeletedDossierHandler>()
            .AddSingleton(PermitRetention.DecidedDossiers)
            .AddSingleton(PermitRetention.OpenDossiers)
            .AddSingleton(PermitRetention.Lookups)
            .AddSingleton(PermitRetention.Runs);
}
