namespace Actors.SystemKit;

/// <summary>How long one simulated reader has had to wait.</summary>
/// <param name="Response">
/// The longest wait for any response to a live scan, also an unconfirmed one. For a 503, it includes the retry delay.
/// </param>
/// <param name="Confirmation">The longest time from a scan's first attempt to its acknowledgement.</param>
/// <param name="RecoveredAt">When the latest scan that needed a retry was acknowledged, or null if none did.</param>
internal sealed record DoorWaits(TimeSpan Response, TimeSpan Confirmation, DateTimeOffset? RecoveredAt)
{
    internal static readonly DoorWaits None = new(TimeSpan.Zero, TimeSpan.Zero, RecoveredAt: null);
}
