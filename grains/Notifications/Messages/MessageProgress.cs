namespace Actors.Notifications;

/// <summary>The progress of a message's fan-out.</summary>
/// <param name="Notified">The number of recipients processed so far. This is the cursor into a recipient list.</param>
/// <param name="Last">The id of the last recipient processed. This is the cursor into a group.</param>
internal sealed record MessageProgress(int Notified, string? Last, bool IsDone);
