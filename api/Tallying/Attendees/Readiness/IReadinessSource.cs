namespace Actors.Api.Tallying.Attendees;

/// <summary>Adds findings to the readiness check. Sources run in the order of their registration.</summary>
internal interface IReadinessSource
{
    /// <summary>Open consoles call this every few seconds, so cache what is expensive to read.</summary>
    Task<IReadOnlyList<ReadinessFinding>> CheckAsync(ReadinessContext context, CancellationToken cancellationToken);
}
