namespace Actors.Tallying;

/// <summary>A change to a campaign's entry rules. It is applied as a whole. The caller validates each item.</summary>
/// <param name="Zones">The zones to create or replace.</param>
/// <param name="Types">The ticket types to create or replace.</param>
/// <param name="TypesToAdd">The ticket types to create if they do not exist. Existing ones are left unchanged.</param>
/// <param name="TypesToRemove">The IDs of the ticket types to remove.</param>
/// <param name="Event">
/// The event's new time zone, dates and place, or null to keep them. An event with sessions keeps its schedule.
/// </param>
/// <param name="MainCapacity">A new capacity for the main zone, 0 to remove it, or null to keep it.</param>
/// <param name="CallOff">Whether the event is called off. Only <see cref="IEventSessionsGrain"/> sets it.</param>
/// <param name="Sessions">The span of the sessions, or null. Only <see cref="IEventSessionsGrain"/> sets it.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.entry-rules-change")]
public sealed record EntryRulesChange(
    Zone[]? Zones = null,
    TicketType[]? Types = null,
    TicketType[]? TypesToAdd = null,
    string[]? TypesToRemove = null,
    EventDetails? Event = null,
    int? MainCapacity = null,
    bool CallOff = false,
    SessionSpan? Sessions = null
);

/// <summary>The time from the start of an event's first session to the end of its last.</summary>
/// <param name="Times">Null if the event has no sessions.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.session-span")]
public sealed record SessionSpan(TimeWindow? Times);
