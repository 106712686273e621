namespace Actors.Api.Auth;

/// <summary>A token that has neither expired nor been revoked.</summary>
/// <param name="Id">The public id, which is used to revoke the token.</param>
/// <param name="Name">The display name.</param>
/// <param name="Scopes">The granted scopes.</param>
/// <param name="CreatedAt">When the token was created.</param>
/// <param name="UsedAt">
/// When the token was last used, or null if never. The value can be up to ten seconds out of date.
/// </param>
/// <param name="UsedFor">The method and route template of the last request, or null.</param>
/// <param name="ExpiresAt">The expiry, or null if the token does not expire.</param>
/// <param name="CreatedBy">The creator, or null if none was recorded.</param>
/// <param name="Campaigns">The campaigns to which the scopes are limited. Empty means all campaigns.</param>
/// <param name="Orig">The host name of the Publik site that signs URLs with the token, or null.</param>
public sealed record TokenInfo(
    string Id,
    string Name,
    IReadOnlyList<string> Scopes,
    DateTimeOffset CreatedAt,
    DateTimeOffset? UsedAt,
    string? UsedFor,
    DateTimeOffset? ExpiresAt,
    string? CreatedBy,
    IReadOnlyList<string> Campaigns,
    string? Orig = null
);
