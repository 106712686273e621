namespace Actors.Storage;

/// <summary>One page of a list.</summary>
/// <param name="Items">The rows on this page.</param>
/// <param name="Total">The number of matching rows across all pages.</param>
public sealed record ListPage<T>(IReadOnlyList<T> Items, int Total)
{
    public ListPage<TResult> Select<TResult>(Func<T, TResult> map) => new([.. Items.Select(map)], Total);
}
