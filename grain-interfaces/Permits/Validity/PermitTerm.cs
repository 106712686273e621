namespace Actors.Permits;

/// <summary>A period for which a permit was granted or renewed.</summary>
/// <param name="Starts">The first valid day.</param>
/// <param name="Ends">The last valid day.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.term")]
public sealed record PermitTerm(DateOnly Starts, DateOnly Ends)
{
    public bool Covers(DateOnly day) => Starts <= day && day <= Ends;

    public bool Overlaps(PermitTerm other) => Starts <= other.Ends && other.Starts <= Ends;

    public bool Contains(PermitTerm other) => Starts <= other.Starts && other.Ends <= Ends;

    /// <summary>A correction lengthens or shortens a term. A renewal moves both ends, even if it overlaps.</summary>
    public bool IsVersionOf(PermitTerm other) => Contains(other) || other.Contains(this);
}
