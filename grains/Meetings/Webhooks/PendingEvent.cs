using Actors.Webhooks;

namespace Actors.Meetings;

/// <summary>A webhook event that is stored with its change, until the reconciler has moved it to the outbox.</summary>
/// <param name="Id">Makes a repeated move change nothing.</param>
/// <param name="Type">The name of one of <see cref="MeetingEventTypes.Changes"/>.</param>
/// <param name="Meeting">It is a copy, because the change may have deleted the meeting.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.pending-event")]
internal sealed record PendingEvent(
    Guid Id,
    string Type,
    DateTimeOffset At,
    ActorKind Actor,
    ParentOperation? Via,
    ChangedMeeting Meeting
)
{
    public WebhookEvent[] ToEvents() =>
        MeetingEventTypes
            .Changes.Single(type => type.Name == Type)
            .Create($"{Id}", At, new Actor(Actor, Via: Via), [Meeting]);
}
