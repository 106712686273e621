namespace Actors.Permits;

/// <summary>A period for which a permit was granted or renewed.</summary>
/// <param name="Starts">The first valid day.</param>
/// <param name="Ends">The last valid day.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.term")]
public sealed record PermitTerm(DateOnly Starts, DateOnly Ends)
{
    /// <summary>The last day of a term that runs until its permit is withdrawn.</summary>
    /// <remarks>As a date after all others, it needs no rule of its own in comparisons. It is never shown.</remarks>
    public static DateOnly NoEnd { get; } = new(9999, 1, 1);

    /// <summary>Returns a last day as it is shown: null if there is none.</summary>
    public static DateOnly? HideNoEnd(DateOnly? ends) => ends == NoEnd ? null : ends;

    public bool Covers(DateOnly day) => Starts <= day && day <= Ends;

    public bool Overlaps(PermitTerm other) => Starts <= other.Ends && other.Starts <= Ends;

    public bool Contains(PermitTerm other) => Starts <= other.Starts && other.Ends <= Ends;

    /// <summary>A correction lengthens or shortens a term. A renewal moves both ends, even if it overlaps.</summary>
    public bool IsVersionOf(PermitTerm other) => Contains(other) || other.Contains(this);
}
