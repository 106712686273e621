namespace Actors.Privacy;

/// <summary>A request to erase one record.</summary>
/// <param name="Fingerprint">See <see cref="ErasureFingerprint"/>.</param>
/// <param name="CompletedAt">Null while the erasure is pending.</param>
/// <param name="Attempts">The number of consecutive failed attempts.</param>
public sealed record Erasure(
    string Kind,
    string Fingerprint,
    DateTimeOffset RequestedAt,
    DateTimeOffset? CompletedAt,
    int Attempts
);
