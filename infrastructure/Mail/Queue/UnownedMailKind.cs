namespace Actors.Mail;

/// <summary>
/// Emails that belong to no record, so that an erasure can find them only by their address. They are never queued
/// again, and therefore need no tombstone. Modules register their kinds as singletons.
/// </summary>
public sealed record UnownedMailKind(string IdPrefix);
