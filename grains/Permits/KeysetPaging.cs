namespace Actors.Permits;

/// <summary>Helpers for keyset pagination.</summary>
internal static class KeysetPaging
{
    /// <summary>Reads pages until one is empty.</summary>
    /// <param name="next">Reads the page that follows an item, or the first page if the item is null.</param>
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
