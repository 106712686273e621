namespace Actors.Tallying;

/// <summary>What top-ups, renewals and the period of its type have added to a certificate.</summary>
/// <param name="Extensions">The most recent top-ups and renewals, oldest first.</param>
/// <param name="ExtraEntries">
/// What top-ups, deductions and an imported balance add to a limited allowance in the main zone. It can be negative.
/// </param>
/// <param name="End">The end of validity that a period or a renewal has set, or null.</param>
/// <param name="StatedEnd">The end that was saved, and that <paramref name="End"/> replaced.</param>
/// <param name="IssuedAt">When the first period began. A corrected ticket type counts from the same time.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.pass")]
public sealed record Pass(
    ImmutableArray<PassExtension> Extensions,
    int ExtraEntries = 0,
    DateTimeOffset? End = null,
    DateTimeOffset? StatedEnd = null,
    DateTimeOffset? IssuedAt = null
)
{
    /// <summary>The limit of <see cref="ExtraEntries"/>. It allows a daily visit for 50 years.</summary>
    public const int MaxExtraEntries = 20_000;

    public static Pass Empty { get; } = new([]);
}
