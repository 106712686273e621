namespace Actors.Notifications;

/// <summary>Records which recipients of a message have been notified, so that work can resume after a crash.</summary>
/// <param name="Notified">
/// The number of recipients processed so far. A message to a list of users resumes at this index.
/// </param>
/// <param name="Last">
/// The ID of the last recipient processed, after which a message to a group resumes. Null for other messages and for
/// finished ones.
/// </param>
/// <param name="IsExpired">Whether the expiry ended the work. Only <see cref="PushHistory"/> reads it back.</param>
public sealed record MessageProgress(int Notified, string? Last, bool IsDone, bool IsExpired = false);
