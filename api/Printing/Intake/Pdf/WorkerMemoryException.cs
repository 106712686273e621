namespace Actors.Api.Printing;

/// <summary>Reports that <see cref="MemoryWatchdog"/> has ended a worker process.</summary>
internal sealed class WorkerMemoryException() : Exception("The picture exceeded the worker's memory limit.");
