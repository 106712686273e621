namespace Actors.Tallying;

/// <summary>
/// Runs the staff operations that can involve several certificates of one attendee. The key is a certificate's UUID.
/// The grain stores its intent before the first step, and completes an interrupted operation without another call.
/// </summary>
[Alias("actors.tallying.attendee"), Orleans.CodeGeneration.Version(1)]
public interface IAttendeeGrain : IGrainWithStringKey
{
    /// <summary>
    /// Revokes the certificate, creates a replacement with the same content, and moves an active check-in to it.
    /// </summary>
    /// <returns>
    /// The replacement's UUID, which is the same for every call, or null if the certificate does not exist in this
    /// campaign.
    /// </returns>
    [Alias("replace"), Idempotent]
    Task<Guid?> ReplaceAsync(string campaign);

    /// <summary>
    /// Undoes an entry or exit of the certificate. If that reopens a visit on a replaced certificate, the check-in
    /// moves to the attendee's current certificate.
    /// </summary>
    /// <param name="undoId">A random ID for the undo event. It is the idempotency key.</param>
    /// <param name="scan">The stored scan to undo.</param>
    [Alias("undo"), Idempotent]
    Task UndoAsync(Guid undoId, Scan scan);
}
