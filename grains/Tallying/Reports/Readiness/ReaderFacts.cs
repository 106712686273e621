namespace Actors.Tallying.Reports;

/// <summary>What the readiness check needs to know about a reader.</summary>
/// <param name="Id">The reader's public ID.</param>
/// <param name="Tally">Whether the reader records scans.</param>
public sealed record ReaderFacts(
    Guid Id,
    string Name,
    IReadOnlyList<string> Zones,
    ReaderDirection Direction,
    bool Tally,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    bool WasOpened,
    bool HasScanned
)
{
    internal TimeWindow Validity =>
        new(ValidityStart ?? Entitlements.Always.From, ValidityEnd ?? Entitlements.Always.Until);
}
