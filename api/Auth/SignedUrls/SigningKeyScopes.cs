namespace Actors.Api.Auth;

/// <summary>
/// Limits a Publik site's key to the scopes that workflows need. The key is also a bearer token, and unlike other tokens
/// it is not stored as a hash.
/// </summary>
internal static class SigningKeyScopes
{
    public static ImmutableArray<string> All { get; } =
    [Scopes.TallyWrite, Scopes.MeetingsRead, Scopes.MeetingsWrite, Scopes.PushSend];

    public static bool IsAllowed(string scope) =>
        All.Contains(CampaignScopes.Parse(scope).Name, StringComparer.Ordinal);

    /// <summary>Returns the scopes that a token grants. Version 1.0.0 stored signing keys with any scope.</summary>
    public static ImmutableArray<string> GetEffective(ApiToken token)
    {
        if (token.Orig is null)
        {
            return token.Scopes;
        }

        return token.Scopes.Contains(Scopes.Admin, StringComparer.Ordinal) ? All : [.. token.Scopes.Where(IsAllowed)];
    }
}
