using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>Registers the services for meetings.</summary>
public static class MeetingServiceCollectionExtensions
{
    /// <summary>Adds metrics, the cleanup and BigBlueButton monitoring to a silo.</summary>
    /// <remarks>The host must register the options, the storage and <see cref="IBbbApi"/>.</remarks>
    internal static IServiceCollection AddMeetings(this IServiceCollection services)
    {
        services.TryAddSingleton<BbbServerProvider>();
        return services
            .AddSingleton<MeetingInstruments>()
            .AddHostedService<MeetingCleanUp>()
            .AddHostedService<RecordingDeletionJob>()
            .AddHostedService<ServerWatch>()
            .AddHostedService<ConferenceEndPoller>();
    }

    /// <summary>Adds the services that silos and API processes share: BigBlueButton access and invitations.</summary>
    public static IServiceCollection AddSharedMeetingServices(this IServiceCollection services) =>
        services
            .AddSingleton<MeetingSecrets>()
            .AddSingleton<BbbServerProvider>()
            .AddSingleton<BbbHttp>()
            .AddSingleton<BbbServerChecker>()
            .AddSingleton<IBbbApi, BbbClient>()
            .AddSingleton<MeetingRecordings>()
            .AddSingleton<InvitationSender>();

    /// <summary>Adds the stores, which every process needs. Call it after registering the database.</summary>
    internal static IServiceCollection AddMeetingStores(this IServiceCollection services) =>
        services
            // BigBlueButton's response, which the state keeps, contains the conference's passwords.
            .AddSingleton(new SecretGrainState(MeetingState.Name, typeof(MeetingState)))
            .AddSingleton<MeetingList>()
            .AddSingleton<MeetingRecordIndex>()
            .AddSingleton<RecordingDeletionQueue>()
            .AddSingleton<IErasedRecordings>(provider => provider.GetRequiredService<RecordingDeletionQueue>())
            .AddSingleton<BbbServerStore>()
            .AddSingleton<MeetingEndedWebhooks>()
            .AddSingleton<IPersonalDataHandler, MeetingDataHandler>()
            .AddSingleton<IPersonalDataHandler, ParticipantDataHandler>()
            .AddSingleton(MeetingRetention.Meetings)
            .AddSingleton(MeetingRetention.UnusedMeetings)
            .AddSingleton(MeetingRetention.Recordings);
}
