namespace Actors.Api.Auth;

/// <summary>Decides what a session may do now, given the current settings and roles.</summary>
public sealed class SessionAccess(
    AccessCatalog access,
    AccountOptions accountOptions,
    OidcOptions provider,
    TimeProvider time
)
{
    public bool IsSignInMethodEnabled(StaffSession session) =>
        StaffAccount.IsAccountId(session.Subject)
            ? accountOptions.Enabled
            : provider.Enabled || !OpenIdConnect.IsCallerId(session.Subject);

    public ImmutableArray<string> GetScopes(StaffSession session) =>
        session.Roles is { } roles ? access.GetScopes(roles, time.GetUtcNow()) : [.. session.Scopes];

    public ImmutableArray<string> GetScopes(StaffAccount account) => access.GetScopes(account.Roles, time.GetUtcNow());
}
