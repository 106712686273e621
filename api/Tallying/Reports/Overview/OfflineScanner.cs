namespace Actors.Api.Tallying.Reports;

/// <summary>A scanner that was in use recently and has stopped synchronising.</summary>
public sealed record OfflineScanner(string Name, DateTimeOffset LastSync);
