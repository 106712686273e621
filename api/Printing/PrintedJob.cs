namespace Actors.Api.Printing;

/// <summary>A job that was queued.</summary>
public sealed record PrintedJob(Guid Id, int Files, int Sheets);
