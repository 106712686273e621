using System.Text.Json.Serialization;

namespace Actors.Tallying;

/// <summary>
/// What the rules said about an entry at the time of the scan. The terms are stored with the entry, so a later change
/// of the rules does not rewrite history.
/// </summary>
/// <param name="Max">The number of entries for <see cref="EntryPolicy.Limited"/>. Otherwise null.</param>
/// <param name="DayEnd">When the day of the entry ends.</param>
/// <param name="Until">When the stay ends even without an exit, or null for never.</param>
/// <param name="Objection">
/// The first reason to refuse that does not depend on other scans and was not overridden, or null.
/// </param>
/// <param name="PeriodStart">
/// For a weekly or monthly policy, when the entry's week or month began. Any entry since then has used it up, even one
/// that was made under another policy.
/// </param>
/// <param name="IsCleared">Whether staff have closed the stay, which had ended without an exit.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.entry-terms")]
public sealed record EntryTerms(
    EntryPolicy Policy,
    int? Max,
    DateTimeOffset DayEnd,
    DateTimeOffset? Until,
    ScanAnswer? Objection,
    DateTimeOffset? PeriodStart = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsCleared = false
);
