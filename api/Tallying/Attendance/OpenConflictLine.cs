namespace Actors.Api.Tallying;

/// <summary>
/// An entry that was admitted although it should have been refused, and that staff have not resolved.
/// </summary>
/// <param name="EventId">The ID of the entry. Use it to resolve the conflict.</param>
/// <param name="Name">The attendee's name.</param>
/// <param name="FirstReaderName">For a duplicate, the reader of the earlier entry. Otherwise the entry's own.</param>
/// <param name="FirstTime">For a duplicate, the time of the earlier entry. Otherwise the entry's own.</param>
/// <param name="Reason">The refusal that the entry should have received, such as <c>duplicate</c>.</param>
/// <param name="Zone">The ID of the zone.</param>
public sealed record OpenConflictLine(
    Guid EventId,
    Guid CertificateId,
    string Name,
    string ReaderName,
    DateTimeOffset Time,
    string FirstReaderName,
    DateTimeOffset FirstTime,
    string Reason,
    string Zone
)
{
    internal static OpenConflictLine From(OpenConflict conflict) =>
        new(
            conflict.EventId,
            conflict.CertificateId,
            conflict.Name,
            conflict.ReaderName,
            conflict.Time,
            conflict.FirstReaderName,
            conflict.FirstTime,
            WireNames.Format(conflict.Reason),
            conflict.Zone
        );
}
