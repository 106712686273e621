namespace Actors.Tallying.Attendees;

/// <summary>Something that will go wrong at the door unless staff act. The texts are translated.</summary>
/// <param name="Code">A stable name for this kind of finding.</param>
/// <param name="Message">What will go wrong.</param>
/// <param name="Reason">Why it will.</param>
public sealed record ReadinessFinding(string Code, string Message, string Reason, Remedy Remedy)
{
    /// <summary>The ID of the zone concerned, or null.</summary>
    public string? Zone { get; init; }

    /// <summary>The tickets concerned, or null.</summary>
    public TicketSelection? Tickets { get; init; }

    /// <summary>Tells one outage from the next, whose texts are the same. It is null for other findings.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Identifies the finding in its campaign.</summary>
    public string Id => Zone is null ? Code : $"{Code}.{Zone}";
}
