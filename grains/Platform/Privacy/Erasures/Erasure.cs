namespace Actors.Privacy;

/// <summary>A request to erase one record.</summary>
/// <param name="Fingerprint">See <see cref="ErasureFingerprint"/>.</param>
/// <param name="CompletedAt">Null while the erasure is pending.</param>
/// <param name="Attempts">The number of consecutive failed attempts.</param>
/// <param name="IsRefused">Whether the request has ended without erasing anything.</param>
public sealed record Erasure(
    string Kind,
    string Fingerprint,
    DateTimeOffset RequestedAt,
    DateTimeOffset? CompletedAt,
    int Attempts,
    bool IsRefused
);
