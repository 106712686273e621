namespace Actors.Api.Printing;

/// <summary>A job that was queued.</summary>
public sealed record QueuedJob(Guid Id, int Files, int Sheets);
