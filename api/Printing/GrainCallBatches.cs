namespace Actors.Api.Printing;

/// <summary>Limits the concurrent grain calls that fill a list.</summary>
internal static class GrainCallBatches
{
    private const int MaxConcurrentGrainCalls = 32;

    /// <summary>Runs an async selector on every item, 32 items at a time, to limit concurrent grain calls.</summary>
    public static async Task<ImmutableArray<TResult>> SelectAsync<T, TResult>(
        IEnumerable<T> items,
        Func<T, Task<TResult>> selector
    )
    {
        var results = new List<TResult>();
        foreach (var chunk in items.Chunk(MaxConcurrentGrainCalls))
        {
            results.AddRange(await Task.WhenAll(chunk.Select(selector)));
        }

        return [.. results];
    }
}
