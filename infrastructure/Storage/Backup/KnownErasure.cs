namespace Actors.Storage;

/// <summary>An erasure that a restore must not undo.</summary>
/// <param name="Kind">The kind of record, such as <c>attendee</c>.</param>
/// <param name="Fingerprint">The SHA-256 hash of the kind and the record's ID, in lower-case hexadecimal.</param>
/// <param name="RecordId">The record's ID, or null if it could identify a person.</param>
public sealed record KnownErasure(string Kind, string Fingerprint, DateTimeOffset RequestedAt, string? RecordId = null)
{
    /// <summary>
    /// The <see cref="InstallationIdentity.Reference"/> of its installation, or null if the list does not name one.
    /// </summary>
    public string? Installation { get; init; }

    /// <summary>Keeps one entry for each record of an installation, with the time of the latest request.</summary>
    public static IReadOnlyList<KnownErasure> Merge(IEnumerable<KnownErasure> erasures) =>
        [
            .. erasures
                .GroupBy(erasure => (erasure.Kind, erasure.Fingerprint))
                .SelectMany(requests => MergeRequests([.. requests]))
                .OrderBy(erasure => erasure.RequestedAt),
        ];

    private static IEnumerable<KnownErasure> MergeRequests(List<KnownErasure> requests)
    {
        var assumed = requests.Find(request => request.Installation is not null)?.Installation;
        return requests
            .GroupBy(request => request.Installation ?? assumed, StringComparer.Ordinal)
            .Select(group =>
                requests[0] with
                {
                    RequestedAt = group.Max(request => request.RequestedAt),
                    RecordId = group.Select(request => request.RecordId).FirstOrDefault(id => id is not null),
                    Installation = group.Key,
                }
            );
    }
}
