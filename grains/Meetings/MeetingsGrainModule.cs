using Actors.Http;
using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>Registers the settings, stores and jobs for meetings.</summary>
public sealed class MeetingsGrainModule : IGrainModule
{
    public static ProductModule Product { get; } = new("meetings");

    public ModuleSchema Schema { get; } =
        new("meetings", typeof(MeetingsGrainModule).Assembly)
        {
            Withdrawals = MeetingsRestoreKinds.Withdrawals,
            Losses = MeetingsRestoreKinds.Losses,
            Rebuilds = [MeetingTotalsRebuild.Rebuild],
        };

    ProductModule IGrainModule.Product => Product;

    public void AddSettings(SettingsCatalog settings) =>
        settings
            .Add<MeetingOptions>()
            .AddAlternativeName("Public:TimeZone", "Bbb:TimeZone")
            .AddRemovedSettings("Bbb:Demo", "Bbb:IdlePollInterval", "Bbb:Patience");

    public void AddSiloServices(IServiceCollection services)
    {
        services.TryAddSingleton<BbbServerProvider>();
        services
            .AddInstruments<MeetingInstruments>()
            .AddHostedService<MeetingCleanUp>()
            .AddHostedService<AppointmentBackfill>()
            .AddHostedService<FormerHostSweep>()
            .AddHostedService<RecordingDeletionJob>()
            .AddHostedService<ConferenceEndPoller>();

        // The collaborators of MeetingGrain. Each activation has its own scope, and so its own scoped ones.
        services
            .AddScoped<ConferenceManager>()
            .AddScoped<ConferenceWatch>()
            .AddSingleton<ConferenceMonitor>()
            .AddSingleton<BbbApiProvider>()
            .AddSingleton<BbbServerSelector>()
            .AddSingleton<HostAccounts>()
            .AddSingleton<InvitationOutbox>()
            .AddSingleton<WaitingInvitations>()
            .AddSingleton<IMailReviewer, InvitationReviewer>()
            .AddSingleton<MeetingPushes>()
            .AddSingleton<DeclineReporter>()
            .AddSingleton<MeetingWebhooks>()
            .AddSingleton<MeetingReconciler>()
            .AddSingleton<MeetingEraser>()
            .AddSingleton<OutcomeAnnouncer>()
            .AddSingleton<MeetingIndexer>()
            .AddSingleton<RecordingRemover>()
            .AddSingleton<MeetingExpiry>();
    }

    public void AddServices(IServiceCollection services) =>
        services
            .AddSingleton<MeetingSecrets>()
            .AddSingleton<BbbServerProvider>()
            .AddOutboundConnections()
            .AddSingleton<BbbHttp>()
            .AddSingleton<BbbServerChecker>()
            .AddSingleton<IBbbApi, BbbClient>()
            .AddSingleton<MeetingRecordings>()
            .AddSingleton<InvitationSender>();

    public void AddStores(IServiceCollection services) =>
        services
            .AddSingleton(new MaskedPrefixes("/join/agent/", "/join/user/", "/join/link/", "/ended/", "/sample/room/"))
            // The ID of a link that staff create in the console is the guest's email address.
            .AddSingleton(new MaskedPrefixes("/links/"))
            .AddMeetingEventTypes()
            .AddSingleton(MeetingSecrets.KeySetting)
            .AddSingleton(BbbServerStore.SettingsColumn)
            // BigBlueButton's response, which the state keeps, contains the conference's passwords.
            .AddSingleton(new SecretGrainState(MeetingState.Name, typeof(MeetingState)))
            .AddSingleton<MeetingList>()
            .AddSingleton<AppointmentStore>()
            .AddSingleton<OccurrenceStore>()
            .AddSingleton<MeetingTotals>()
            .AddSingleton<MeetingHistory>()
            .AddSingleton<InvitationLog>()
            .AddSingleton<IMailFailureRecorder>(provider => provider.GetRequiredService<InvitationLog>())
            .AddSingleton<MeetingRecordIndex>()
            .AddSingleton<RecordingDeletionQueue>()
            .AddSingleton<IRemoteErasures>(provider => provider.GetRequiredService<RecordingDeletionQueue>())
            .AddSingleton<BbbServerStore>()
            .AddSingleton<MeetingEndedWebhooks>()
            .AddSingleton<IPersonalDataHandler, MeetingDataHandler>()
            .AddSingleton<IPersonalDataHandler, ParticipantDataHandler>()
            .AddSingleton(MeetingErasureCaveats.SharedRecording)
            .AddSingleton(MeetingRetention.Meetings)
            .AddSingleton(MeetingRetention.UnusedMeetings)
            .AddSingleton(MeetingRetention.Recordings);
}
