namespace Actors.Api.Tallying.Reports;

/// <summary>A conflict: an entry that was admitted although it should have been refused.</summary>
/// <param name="Id">The conflict's ID, which is also the ID of the entry in the scan log.</param>
/// <param name="FirstEventId">
/// For a duplicate, the entry that had already used the certificate. Otherwise the same as <paramref name="Id"/>.
/// </param>
/// <param name="Reason">The refusal that the entry should have received, such as <c>duplicate</c>.</param>
/// <param name="Zone">The ID of the zone.</param>
/// <param name="ResolvedTime">When the conflict was resolved, or null if it is open.</param>
public sealed record ConflictView(
    Guid Id,
    Guid CertificateId,
    string ReaderName,
    DateTimeOffset Time,
    Guid FirstEventId,
    string FirstReaderName,
    DateTimeOffset FirstTime,
    DateTimeOffset? ResolvedTime,
    string Reason,
    string Zone
)
{
    internal static ConflictView From(ConflictInfo conflict) =>
        new(
            conflict.Later.EventId,
            conflict.CertificateId,
            conflict.Later.ReaderName,
            conflict.Later.Time,
            conflict.First.EventId,
            conflict.First.ReaderName,
            conflict.First.Time,
            conflict.ResolvedAt,
            WireNames.Format(conflict.Reason),
            conflict.Zone
        );
}
