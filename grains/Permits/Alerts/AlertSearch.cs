namespace Actors.Permits;

/// <summary>The filter for searching alerts. Properties that are null are not filtered on.</summary>
/// <param name="Snoozed">True to match only open alerts that are currently snoozed. False to exclude them.</param>
public sealed record AlertSearch(
    string? Group = null,
    AlertCode? Code = null,
    bool? Open = null,
    bool? Handled = null,
    bool? Snoozed = null
);
