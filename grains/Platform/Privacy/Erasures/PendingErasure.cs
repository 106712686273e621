namespace Actors.Privacy;

/// <summary>An erasure whose record or copies may still exist.</summary>
/// <param name="RecordId">Null after a restore, if the ID is personal.</param>
/// <param name="Traces">A <see cref="RecordTraces"/> as JSON, or null if they have not been collected.</param>
/// <param name="Version">Grows when the request is repeated. Progress is saved only for the current version.</param>
/// <param name="TracedVersion">The version for which the traces were collected.</param>
internal sealed record PendingErasure(
    string Kind,
    string Fingerprint,
    string? RecordId,
    string? Traces,
    int Attempts,
    long Version,
    long TracedVersion
);
