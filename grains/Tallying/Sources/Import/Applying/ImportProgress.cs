namespace Actors.Tallying.Sources;

/// <summary>How far a campaign's latest file import has got.</summary>
/// <param name="RowCount">The number of rows below the header that are not empty.</param>
/// <param name="ProcessedRows">
/// The number of rows, from the top, whose changes are saved. Up to 5,000 of the following rows may be saved too.
/// </param>
/// <param name="UpdatedAt">When the import last saved rows. A running import does so every few seconds.</param>
public sealed record ImportProgress(
    long RowCount,
    long ProcessedRows,
    DateTimeOffset StartedAt,
    DateTimeOffset UpdatedAt
)
{
    /// <summary>Whether all rows were processed. If not, the import is still running or was interrupted.</summary>
    public bool Finished => ProcessedRows == RowCount;
}
