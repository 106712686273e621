namespace Actors.Tallying;

/// <summary>A device that was offline when another one took over its reader's link, and has not synced since.</summary>
/// <param name="Silence">From its last contact until the other device's first.</param>
/// <param name="WasInUse">Whether the reader had uploaded scans by then. If not, it may only have been a test.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.awaited-device")]
public sealed record AwaitedDevice(Guid Id, TimeWindow Silence, bool WasInUse);
