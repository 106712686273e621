namespace Actors.Storage;

/// <summary>An API token.</summary>
/// <param name="Scopes">The granted scopes. Scope names contain no spaces.</param>
/// <param name="Hash">The SHA-256 hash of the token's secret.</param>
/// <param name="UsedAt">When the token was last used, or null if never.</param>
/// <param name="UsedFor">The HTTP method and route of the last request that used the token, or null.</param>
/// <param name="Orig">The host name, in lower case, of the site that signs URLs with the token, or null.</param>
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
    string? UsedFor = null,
    string? Orig = null
)
{
    public bool IsValidAt(DateTimeOffset now) => RevokedAt is null && (ExpiresAt is null || now < ExpiresAt);
}
