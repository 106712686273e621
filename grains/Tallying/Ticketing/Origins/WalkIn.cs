namespace Actors.Tallying.Ticketing;

/// <summary>Records that a certificate was added by a reader.</summary>
/// <param name="ReaderId">The reader's public ID.</param>
/// <param name="HasMail">Whether the ticket is emailed. It is decided once, when the UUID is claimed.</param>
internal sealed record WalkIn(Guid Certificate, Guid ReaderId, WalkInState State, bool HasMail);
