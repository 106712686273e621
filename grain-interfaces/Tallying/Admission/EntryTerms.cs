namespace Actors.Tallying;

/// <summary>
/// What the rules said about an entry at the time of the scan. The terms are stored with the entry, so a later change
/// of the rules does not rewrite history.
/// </summary>
/// <param name="Max">The number of entries for <see cref="EntryPolicy.Limited"/>. Otherwise null.</param>
/// <param name="DayEnd">When the day of the entry ends.</param>
/// <param name="Until">When the attendee is checked out automatically, or null for never.</param>
/// <param name="Objection">
/// The first reason to refuse that does not depend on other scans and was not overridden, or null.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.entry-terms")]
public sealed record EntryTerms(
    EntryPolicy Policy,
    int? Max,
    DateTimeOffset DayEnd,
    DateTimeOffset? Until,
    ScanAnswer? Objection
);
