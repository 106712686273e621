namespace Actors.Tallying;

/// <summary>
/// Lets staff replace an attendee's lost certificate or undo a scan. The key is the certificate's UUID.
/// </summary>
/// <remarks>
/// Both operations take several steps and can change several certificates. If a crash interrupts an operation, the
/// grain resumes it automatically.
/// </remarks>
[Alias("actors.tallying.attendee"), Orleans.CodeGeneration.Version(1)]
public interface IAttendeeGrain : IGrainWithStringKey
{
    /// <summary>
    /// Revokes the certificate and creates a replacement with the same content. If the attendee is inside, their
    /// check-in is moved to the replacement.
    /// </summary>
    /// <returns>
    /// The replacement's UUID, which is the same for every call, or null if the certificate does not exist in this
    /// campaign.
    /// </returns>
    [Alias("replace"), Idempotent]
    Task<Guid?> ReplaceAsync(string campaign);

    /// <summary>Undoes a check-in or check-out.</summary>
    /// <remarks>
    /// Undoing a check-out puts the attendee back inside. If the certificate was replaced after that check-out, the
    /// restored check-in is moved to the replacement.
    /// </remarks>
    /// <param name="undoId">A random ID for the undo event. It is the idempotency key.</param>
    /// <param name="scan">The stored scan to undo.</param>
    [Alias("undo"), Idempotent]
    Task UndoAsync(Guid undoId, Scan scan);
}
