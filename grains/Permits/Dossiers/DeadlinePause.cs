namespace Actors.Permits;

/// <summary>A period that does not count towards a deadline.</summary>
/// <param name="Until">The end of the period, or null if it is ongoing.</param>
internal sealed record DeadlinePause(DateTimeOffset From, DateTimeOffset? Until);
