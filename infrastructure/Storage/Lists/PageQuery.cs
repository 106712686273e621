namespace Actors.Storage;

/// <summary>The paging of a list that cannot be searched or sorted. Endpoints bind it from the query string.</summary>
/// <param name="Offset">How many rows to skip.</param>
/// <param name="Limit">How many rows to return, 1 to 1,000.</param>
public sealed record PageQuery(int Offset = 0, int Limit = 50)
{
    public ListQuery ToListQuery() => new(Offset: Offset, Limit: Limit);
}
