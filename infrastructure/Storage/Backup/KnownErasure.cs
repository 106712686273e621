namespace Actors.Storage;

/// <summary>An erasure that a restore must not undo.</summary>
/// <param name="Kind">The kind of record, such as <c>attendee</c>.</param>
/// <param name="Fingerprint">The SHA-256 hash of the kind and the record's ID, in lower-case hexadecimal.</param>
/// <param name="RecordId">The record's ID, or null if it could identify a person.</param>
public sealed record KnownErasure(string Kind, string Fingerprint, DateTimeOffset RequestedAt, string? RecordId = null)
{
    /// <summary>Keeps one entry for each record, with the time of the latest request.</summary>
    public static IReadOnlyList<KnownErasure> Merge(IEnumerable<KnownErasure> erasures) =>
        [
            .. erasures
                .GroupBy(erasure => (erasure.Kind, erasure.Fingerprint))
                .Select(requests => new KnownErasure(
                    requests.Key.Kind,
                    requests.Key.Fingerprint,
                    requests.Max(request => request.RequestedAt),
                    requests.Select(request => request.RecordId).FirstOrDefault(id => id is not null)
                ))
                .OrderBy(erasure => erasure.RequestedAt),
        ];
}
