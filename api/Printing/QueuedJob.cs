namespace Actors.Api.Printing;

/// <summary>A print job that was just queued, with its number of files and sheets.</summary>
public sealed record QueuedJob(Guid Id, int Files, int Sheets);
