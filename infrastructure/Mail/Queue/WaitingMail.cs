namespace Actors.Mail;

/// <summary>An email whose turn has come for one of its recipients.</summary>
/// <param name="RowId">The ID of its row in the queue. See <see cref="PreparedMail.Id"/>.</param>
/// <param name="Mail">The email as it was queued.</param>
public sealed record WaitingMail(string RowId, OutgoingMail Mail, DateTimeOffset QueuedAt);
