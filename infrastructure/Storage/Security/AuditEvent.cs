namespace Actors.Storage;

/// <summary>A security-relevant event in the audit log.</summary>
/// <remarks>
/// <see cref="Who"/>, <see cref="What"/> and <see cref="About"/> are texts for people and for API clients. The product
/// does not interpret them.
/// </remarks>
public sealed record AuditEvent
{
    public AuditEvent(AuditAction action, string who, string address, string what, string about, string outcome)
        : this(action.Code, who, address, what, about, outcome) { }

    internal AuditEvent(string action, string who, string address, string what, string about, string outcome)
    {
        Action = action;
        Who = who;
        Address = address;
        What = what;
        About = about;
        Outcome = outcome;
    }

    /// <summary>The code of the <see cref="AuditAction"/>.</summary>
    public string Action { get; }

    /// <summary>The ID of the account, token or reader that acted, or empty if it is unknown or erased.</summary>
    public string ActorId { get; init; } = "";

    /// <summary>The caller: a token's name and id, a reader or a terminal. Empty if unknown.</summary>
    public string Who { get; init; }

    /// <summary>The caller's IP address, or empty.</summary>
    public string Address { get; init; }

    /// <summary>The request: an HTTP method and path, a console action and its page, or a command.</summary>
    public string What { get; init; }

    /// <summary>The resource that was created or changed, if the path does not identify it, or empty.</summary>
    public string About { get; init; }

    /// <summary>What the console shows in place of <see cref="About"/>, or null if it shows that text.</summary>
    public IReadOnlyList<AuditPart>? Details { get; init; }

    public IReadOnlyList<AuditSubject> Subjects { get; init; } = [];

    /// <summary>The number of further events that a summary row counts, or 0.</summary>
    public long Repeats { get; init; }

    /// <summary>The HTTP status code, or <c>wrong</c> for a failed guess.</summary>
    public string Outcome { get; }

    /// <summary>When the event was written. The store sets it.</summary>
    public DateTimeOffset WrittenAt { get; init; }
}
