namespace Actors.Permits;

/// <summary>A log entry for one request to the public validity check.</summary>
/// <param name="Number">The permit number that was looked up.</param>
/// <param name="Client">The IP address or token that identifies the caller, at most 128 characters.</param>
public sealed record PermitLookup(DateTimeOffset At, long Number, bool IsValid, string Client);
