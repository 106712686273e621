using System.Security.Claims;

namespace Actors.Api.Auth;

/// <summary>The credential of a connection that was authenticated with a console session.</summary>
/// <param name="GrantedScopes">
/// The session's scopes when the connection opened. If they change, the credential no longer matches the session.
/// </param>
public sealed record SessionCredential(string Id, string GrantedScopes) : Credential
{
    public static SessionCredential Create(string id, IEnumerable<string> scopes) =>
        new(id, string.Join(' ', scopes.Order(StringComparer.Ordinal)));

    /// <summary>Returns the credential of a signed-in user, or null if the user has no session.</summary>
    public static SessionCredential? Find(ClaimsPrincipal user) =>
        SessionService.GetSessionId(user) is { } id ? Create(id, Caller.From(user).Scopes) : null;
}
