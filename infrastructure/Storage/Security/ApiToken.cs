namespace Actors.Storage;

/// <summary>An API token.</summary>
/// <param name="Scopes">The granted scopes. Scope names contain no spaces.</param>
public sealed record ApiToken(
    string Id,
    string Name,
    ImmutableArray<string> Scopes,
    ImmutableArray<byte> Hash,
    DateTimeOffset CreatedAt,
    DateTimeOffset? RevokedAt,
    DateTimeOffset? ExpiresAt = null,
    string? CreatedBy = null,
    DateTimeOffset? UsedAt = null,
    string? UsedFor = null
)
{
    public bool IsValidAt(DateTimeOffset now) => RevokedAt is null && (ExpiresAt is null || now < ExpiresAt);
}
