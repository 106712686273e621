namespace Actors.Api.Tallying.Doors;

/// <summary>A scanner whose scans may be missing from the log.</summary>
/// <param name="IsOtherDevice">Whether they would be on a device that used the link before the current one.</param>
public sealed record AwaitedScanner(string Name, bool IsClosed, bool IsOtherDevice);
