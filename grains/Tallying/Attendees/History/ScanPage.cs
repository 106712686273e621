namespace Actors.Tallying.Attendees;

/// <summary>Consecutive rows of a campaign's scan log, with only the columns that decide whom to index.</summary>
/// <param name="After">The position after which the rows begin.</param>
internal sealed record ScanPage(long After, ImmutableArray<ScanPage.Row> Rows)
{
    /// <summary>Returns whether the page has the row that follows a position.</summary>
    public bool Contains(long after) => After <= after && Rows is [.., var last] && after < last.Position;

    internal sealed record Row(Guid Certificate, long Position, bool HasEffect);
}
