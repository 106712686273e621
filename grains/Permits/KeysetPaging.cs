namespace Actors.Permits;

/// <summary>Helpers for keyset pagination.</summary>
internal static class KeysetPaging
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
}
