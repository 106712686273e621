namespace Actors.Tallying;

/// <summary>How often a certificate may enter a zone.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.tallying.entry-policy")]
public enum EntryPolicy
{
    /// <summary>Again after each check-out.</summary>
    AfterExit = 0,

    Once = 1,

    /// <summary>Up to <see cref="Zone.Max"/> times.</summary>
    Limited = 2,

    /// <summary>Once per day. A day ends at <see cref="Zone.DayEnds"/>.</summary>
    Daily = 3,

    Unlimited = 4,

    /// <summary>Once per calendar week, which begins on <see cref="Zone.WeekStarts"/>.</summary>
    Weekly = 5,

    /// <summary>Once per calendar month.</summary>
    Monthly = 6,
}
