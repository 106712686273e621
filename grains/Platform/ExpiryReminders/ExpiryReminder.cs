namespace Actors;

/// <summary>The email that tells a holder that a term ends.</summary>
/// <param name="Day">The earliest day for a planned email, or else the day on which it was queued or last tried.</param>
public sealed record ExpiryReminder(ExpiryReminderState State, DateOnly Day);
