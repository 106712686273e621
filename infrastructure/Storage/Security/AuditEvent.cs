namespace Actors.Storage;

/// <summary>A security-relevant event in the audit log.</summary>
/// <param name="Who">The caller: a token's name and id, a reader or a terminal. Empty if unknown.</param>
/// <param name="Address">The caller's IP address, or empty.</param>
/// <param name="What">The action: an HTTP method and path, or the kind of secret that was guessed.</param>
/// <param name="About">The resource that was created or changed, if the path does not identify it, or empty.</param>
/// <param name="Outcome">The HTTP status code, or <c>wrong</c> for a failed guess.</param>
public sealed record AuditEvent(string Who, string Address, string What, string About, string Outcome)
{
    /// <summary>When the event was written. The store sets it.</summary>
    public DateTimeOffset WrittenAt { get; init; }
}
