namespace Actors.Permits;

/// <summary>One page of a <see cref="DemarcheList"/>.</summary>
/// <param name="Items">The items, in order. One that the source failed to return completely is null.</param>
/// <param name="Next">The position of the next page, or null on the last page.</param>
/// <param name="SourceTime">The <c>Date</c> header, or null.</param>
internal sealed record DemarchePage(IReadOnlyList<LenientJsonValue?> Items, string? Next, DateTimeOffset? SourceTime)
{
    /// <summary>The numbers of the items, as far as they are known, including those of incomplete ones.</summary>
    public IReadOnlyList<long> Numbers { get; init; } = [];

    public DemarchePublication Publication { get; init; } = DemarchePublication.Unknown;

    public int UnreadableCount => Items.Count(item => item is null);

    /// <summary>Returns the numbers that belong to no complete item.</summary>
    public long[] ListUnreadNumbers() =>
        [.. Numbers.Except(Items.Select(item => item?["number"].GetNumber()).OfType<long>())];
}
