using Actors.Webhooks;

namespace Actors.Meetings;

/// <summary>The webhook events of meetings. No payload has the GUID, which would let any recipient join.</summary>
internal static class MeetingEventTypes
{
    public static ChangeEventType<ChangedMeeting> Created { get; } =
        new("meeting.created", Translatable("Meeting created"));

    public static ChangeEventType<ChangedMeeting> Moved { get; } =
        new("meeting.moved", Translatable("Meeting rescheduled"));

    public static ChangeEventType<ChangedMeeting> Changed { get; } =
        new("meeting.changed", Translatable("Meeting or its participants changed"));

    public static ChangeEventType<ChangedMeeting> HandedOver { get; } =
        new("meeting.handed_over", Translatable("Meeting handed over"));

    public static ChangeEventType<ChangedMeeting> Cancelled { get; } =
        new("meeting.cancelled", Translatable("Meeting cancelled"));

    public static ChangeEventType<ChangedMeeting> Closed { get; } =
        new("meeting.closed", Translatable("Meeting closed"));

    public static ChangeEventType<ChangedMeeting> Deleted { get; } =
        new("meeting.deleted", Translatable("Meeting deleted"));

    public static ChangeEventType<ChangedMeeting> Erased { get; } =
        new("meeting.erased", Translatable("Meeting erased"));

    public static WebhookEventType<MeetingEndedPayload> Ended { get; } =
        new("meeting.ended", Translatable("Meeting ended"));

    public static WebhookEventType<MeetingOutcomePayload> Outcome { get; } =
        new("meeting.outcome", Translatable("Outcome of a meeting"));

    public static WebhookEventType<MeetingDeclinePayload> Declined { get; } =
        new("meeting.declined", Translatable("Guest cannot come"));

    public static WebhookEventType<MeetingDeclinePayload> DeclineWithdrawn { get; } =
        new("meeting.decline_withdrawn", Translatable("Guest can come after all"));

    public static IReadOnlyList<ChangeEventType<ChangedMeeting>> Changes { get; } =
    [Created, Moved, Changed, HandedOver, Cancelled, Closed, Deleted, Erased];

    public static IServiceCollection AddMeetingEventTypes(this IServiceCollection services)
    {
        WebhookEventType[] all = [.. Changes, Ended, Outcome, Declined, DeclineWithdrawn];
        foreach (var type in all)
        {
            services.AddSingleton(type);
        }

        return services;
    }
}
