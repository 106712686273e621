using System.Text.Json.Serialization;

namespace Actors.Api.Auth;

/// <summary>A request to create a token.</summary>
/// <param name="Name">A display name: 1 to 100 characters on one line.</param>
/// <param name="Scopes">The scopes to grant. At least one is required, and admin includes all others.</param>
/// <param name="ExpiresAt">
/// The expiry (ISO 8601), which must be in the future. Default: none. A token never outlives the token that creates it.
/// </param>
/// <param name="Campaigns">
/// The slugs of up to 50 campaigns to which the token is limited. Default: all campaigns. A limited token can have only
/// <c>tally.*</c> scopes.
/// </param>
/// <param name="Orig">
/// The host name of a Publik site, such as <c>forms.example.org</c>. The token is then also the shared key with which
/// that site signs URLs. Default: none.
/// </param>
public sealed record CreateTokenRequest(
    [property: Required, StringLength(TokenService.MaxNameLength, MinimumLength = 1)] string Name,
    [property: Required, MinLength(1), MaxLength(32)] IReadOnlyList<string> Scopes,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? ExpiresAt = null,
    IReadOnlyList<string>? Campaigns = null,
    string? Orig = null
);
