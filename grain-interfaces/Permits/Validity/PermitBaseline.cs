namespace Actors.Permits;

/// <summary>
/// What the imports last read for a permit. Comparing it with a new file and with the permit shows which of the two
/// has changed. Baselines are compared by content.
/// </summary>
/// <param name="Fields">The names of the fields that a file has had for the permit, even if empty, in order.</param>
/// <param name="Differing">The file's values that are not the permit's. For the other fields, the two agree.</param>
/// <param name="Terms">The terms that files have listed, and no later one has corrected.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.baseline")]
public sealed record PermitBaseline(
    ImmutableArray<string> Fields,
    ImmutableArray<PermitFieldValue> Differing,
    ImmutableArray<PermitTerm> Terms
)
{
    public bool Equals(PermitBaseline? other) =>
        other is not null
        && Fields.SequenceEqual(other.Fields, StringComparer.Ordinal)
        && Differing.SequenceEqual(other.Differing)
        && Terms.SequenceEqual(other.Terms);

    public override int GetHashCode() => HashCode.Combine(Fields.Length, Differing.Length, Terms.Length);
}

/// <summary>A value that a file has for a field of a permit. No value is an empty string.</summary>
[GenerateSerializer, Immutable, Alias("actors.permits.field-value")]
public sealed record PermitFieldValue(string Field, string Value);
