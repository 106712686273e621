namespace Actors.Api.Tallying.Doors;

/// <summary>A scanner whose scans may be missing from the log.</summary>
/// <param name="IsOtherDevice">Whether the unsent scans would be on a device that used the link earlier.</param>
public sealed record AwaitedScanner(string Name, bool IsClosed, bool IsOtherDevice);
