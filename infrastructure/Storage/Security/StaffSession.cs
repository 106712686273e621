namespace Actors.Storage;

/// <summary>A signed-in browser session in the console.</summary>
/// <param name="Id">The session's public id.</param>
/// <param name="Subject">
/// The id of the token that opened the session, or <c>oidc:</c> followed by the user's id at the identity provider.
/// </param>
/// <param name="Name">The name of the token or user.</param>
/// <param name="Scopes">The granted scopes.</param>
/// <param name="ExpiresAt">When the session expires, regardless of activity.</param>
/// <param name="IdleExpiresAt">
/// When the session expires if the user stays inactive. Null if it has no idle timeout.
/// </param>
public sealed record StaffSession(
    string Id,
    string Subject,
    string Name,
    IReadOnlyList<string> Scopes,
    DateTimeOffset ExpiresAt,
    DateTimeOffset? IdleExpiresAt = null
);
