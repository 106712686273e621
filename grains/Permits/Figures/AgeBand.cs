namespace Actors.Permits;

/// <summary>A range of ages of undecided dossiers, in calendar days since their submission.</summary>
/// <param name="MaxDays">The greatest age, inclusive, or null for no limit.</param>
public sealed record AgeBand(int MinDays, int? MaxDays)
{
    /// <summary>The bands, youngest first. Stored totals refer to their positions, so they must not change.</summary>
    public static ImmutableArray<AgeBand> All { get; } = [new(0, 7), new(8, 30), new(31, 90), new(91, MaxDays: null)];

    public LocalizableText Label =>
        this switch
        {
            { MaxDays: null } => Translatable("Over {days} days", MinDays - 1),
            { MinDays: 0 } => Translatable("Up to {days} days", MaxDays),
            _ => Translatable("{min} to {max} days", MinDays, MaxDays),
        };
}
