namespace Actors.Permits;

/// <summary>The filter for searching alerts. Properties that are null are not filtered on.</summary>
/// <param name="Snoozed">True to match only open alerts that are currently snoozed. False to exclude them.</param>
/// <param name="Instructor">An address that must be among the dossier's current instructors.</param>
public sealed record AlertSearch(
    string? Group = null,
    AlertCode? Code = null,
    bool? Open = null,
    bool? Handled = null,
    bool? Snoozed = null,
    string? Instructor = null
);
