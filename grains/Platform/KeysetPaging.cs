namespace Actors;

/// <summary>Helpers for keyset pagination.</summary>
public static class KeysetPaging
{
    /// <summary>Reads pages until one is empty.</summary>
    /// <param name="next">
    /// Reads the next page. Its argument is the last item of the previous page, or null for the first page.
    /// </param>
    public static async IAsyncEnumerable<ImmutableArray<T>> ReadAsync<T>(Func<T?, ValueTask<ImmutableArray<T>>> next)
        where T : class
    {
        var page = await next(null);
        while (!page.IsEmpty)
        {
            yield return page;
            page = await next(page[^1]);
        }
    }

    /// <summary>
    /// Runs a call for each item of each page, and returns how many calls returned true. If calls fail, the exception
    /// is thrown after the last page.
    /// </summary>
    /// <param name="limit">The maximum number of concurrent calls.</param>
    public static async Task<long> FanOutAsync<T>(
        IAsyncEnumerable<ImmutableArray<T>> pages,
        int limit,
        Func<T, Task<bool>> call,
        CancellationToken cancellationToken
    )
    {
        var calls = new FanOut(limit);
        await foreach (var page in pages.WithCancellation(cancellationToken))
        {
            await calls.RunAsync(page, call, cancellationToken);
        }

        return calls.GetCountOrThrow();
    }
}
