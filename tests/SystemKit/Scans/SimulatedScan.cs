namespace Actors.SystemKit;

/// <summary>An entry, exit or undo that a simulated reader uploads.</summary>
/// <param name="Event">The event ID, which stays the same across retries.</param>
/// <param name="Reader">The reader that makes and uploads the scan.</param>
/// <param name="Time">The time of the scan, by the reader's clock.</param>
/// <param name="IsOnline">True for a live scan, false for an offline scan that is uploaded later.</param>
internal sealed record SimulatedScan(Guid Certificate, Guid Event, Guid Reader, DateTimeOffset Time, bool IsOnline)
{
    public const string EntryType = "seen";
    public const string ExitType = "exit";
    public const string UndoType = "undo";

    public string Type { get; init; } = EntryType;

    /// <summary>The reader's zone, or null in a campaign without zones.</summary>
    public string? Zone { get; init; }

    /// <summary>The certificate's ticket type. It is not uploaded.</summary>
    public string? TicketType { get; init; }

    /// <summary><see cref="Answers.Ask"/>, or what the door said. Null for an undo and without zones.</summary>
    public string? Answer { get; init; }

    /// <summary>Whether a supervisor admits the attendee even if the zone's policy allows no further entry.</summary>
    public bool OverridesPolicy { get; init; }

    /// <summary>For an undo, the event ID of its target.</summary>
    public Guid? Related { get; init; }

    /// <summary>Returns the event's JSON properties. Without a zone, only the required ones.</summary>
    public Dictionary<string, object?> ToRequestProperties()
    {
        var properties = new Dictionary<string, object?>
        {
            ["certificate"] = Certificate,
            ["event"] = Event,
            ["timestamp"] = Time.ToUnixTimeMilliseconds() / 1000.0,
        };
        if (Zone is null)
        {
            return properties;
        }

        properties["type"] = Type;
        properties["zone"] = Zone;
        properties["offline"] = !IsOnline;
        if (Type == UndoType)
        {
            properties["related"] = Related;
        }
        else
        {
            properties["answer"] = Answer;
        }

        if (OverridesPolicy)
        {
            properties["override"] = new[] { Answers.Duplicate };
        }

        return properties;
    }
}
