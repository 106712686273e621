namespace Actors.Tallying.Admission;

/// <summary>The bounded reads that a late scan or an undo needs.</summary>
internal interface IPassageReader
{
    /// <summary>Returns whether the log has an undo that cancels the passage.</summary>
    Task<bool> IsUndoneAsync(Guid certificate, Scan passage);

    /// <summary>
    /// Returns the passages in the same zone that a passage can affect or depend on, without the passage itself.
    /// </summary>
    /// <returns>
    /// In any order: the nearest entry and the nearest exit on each side of it, the first <paramref name="limit"/>
    /// entries, the last entry, the last exit, and the first entry after the last exit.
    /// </returns>
    Task<IReadOnlyList<Scan>> ReadAroundAsync(Guid certificate, Scan passage, int limit);

    /// <summary>Returns the amendments of entries, in any order.</summary>
    Task<IReadOnlyList<Scan>> ReadAmendmentsAsync(IEnumerable<Guid> entries);
}
