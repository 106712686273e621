namespace Actors.Permits;

/// <summary>A permit's values for the details that its office has named. They are compared by content.</summary>
/// <param name="Items">The values, ordered by ID. A permit without any has null instead of an empty list.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.details")]
public sealed record PermitDetails(ImmutableArray<PermitDetailValue> Items)
{
    /// <summary>Keeps the first value of each detail that is not empty. Returns null if none is left.</summary>
    public static PermitDetails? From(IEnumerable<PermitDetailValue> values)
    {
        var items = values
            .Where(item => item.Value.Length > 0)
            .DistinctBy(item => item.Id, StringComparer.Ordinal)
            .OrderBy(item => item.Id, StringComparer.Ordinal)
            .ToImmutableArray();
        return items.IsEmpty ? null : new(items);
    }

    /// <summary>Returns the new values, and the old ones of the other details.</summary>
    public static PermitDetails? Merge(PermitDetails? old, PermitDetails? changed) =>
        From([.. changed?.Items ?? [], .. old?.Items ?? []]);

    public string? Find(string id) => Items.FirstOrDefault(item => item.Id == id)?.Value;

    public PermitDetails? Without(string id) => From(Items.Where(item => item.Id != id));

    public bool Equals(PermitDetails? other) => other is not null && Items.SequenceEqual(other.Items);

    public override int GetHashCode() => Items.Aggregate(0, HashCode.Combine);
}

/// <summary>A permit's value for one of the office's own details.</summary>
[GenerateSerializer, Immutable, Alias("actors.permits.detail-value")]
public sealed record PermitDetailValue(string Id, string Value);
