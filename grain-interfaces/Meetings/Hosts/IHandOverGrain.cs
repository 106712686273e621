namespace Actors.Meetings;

/// <summary>The installation's queue of meetings that are being handed over to other hosts.</summary>
[Alias("actors.meetings.hand-over")]
public interface IHandOverGrain : IGrainWithStringKey
{
    /// <summary>Stores the items and processes them in the background. Returns false if the queue is full.</summary>
    [Alias("start"), Idempotent]
    Task<bool> StartAsync(ImmutableArray<HandOverItem> items);

    /// <summary>Returns the progress of the latest hand-over, or null if there has been none.</summary>
    [Alias("progress"), Idempotent, AlwaysInterleave]
    Task<HandOverProgress?> GetProgressAsync();
}

/// <summary>One meeting of a hand-over.</summary>
/// <param name="Actor">Who requested it.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.hand-over-item")]
public sealed record HandOverItem(Guid Meeting, AssignHost Command, Actor? Actor = null);

/// <summary>The progress of a hand-over.</summary>
/// <param name="Skipped">How many meetings rejected the change, for example because they had been cancelled.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.hand-over-progress")]
public sealed record HandOverProgress(WorkProgress Work, int Skipped);
