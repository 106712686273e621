namespace Actors.Api.Auth;

/// <summary>Finds when a caller's access ends, so that nothing that the caller creates outlives it.</summary>
public sealed class AccessExpiryService(
    TokenStore store,
    StaffAccountStore accounts,
    AccessCatalog access,
    TimeProvider time
)
{
    /// <summary>
    /// Returns the creator and the latest allowed expiry to use when the caller creates a token or session. The new
    /// token or session must not outlive the caller's own token, or the caller's admin role.
    /// </summary>
    public ValueTask<TokenOrigin> GetOriginAsync(Caller caller, CancellationToken cancellationToken) =>
        GetOriginAsync(caller, Auth.Scopes.Admin, cancellationToken);

    /// <inheritdoc cref="GetOriginAsync(Caller, CancellationToken)"/>
    /// <param name="scope">The action's scope. For a staff account, the roles with it set the limit.</param>
    public ValueTask<TokenOrigin> GetOriginAsync(Caller caller, string scope, CancellationToken cancellationToken) =>
        GetOriginAsync(caller, holder => holder.HasScope(scope), cancellationToken);

    /// <summary>Returns whether an administrator's token or role expires.</summary>
    public async Task<bool> IsTemporaryAsync(Caller caller, CancellationToken cancellationToken)
    {
        var origin = await GetOriginAsync(caller, cancellationToken);
        return origin.NotAfter is not null;
    }

    /// <summary>
    /// Throws if an administrator's access expires. Call it before a change that exchanges credentials or data with
    /// another address, or reveals a secret, and that cannot expire with the caller.
    /// </summary>
    /// <exception cref="ProblemException">The caller's access expires.</exception>
    public async Task EnsurePermanentAsync(Caller caller, CancellationToken cancellationToken) =>
        ThrowIfTemporary(await IsTemporaryAsync(caller, cancellationToken));

    /// <summary>Returns whether the caller has a scope for one campaign, and that access does not expire.</summary>
    public async Task<bool> HasPermanentScopeAsync(
        Caller caller,
        string scope,
        string campaign,
        CancellationToken cancellationToken
    )
    {
        bool IsAllowed(Caller holder) => holder.HasScope(scope, campaign);
        return IsAllowed(caller) && await GetOriginAsync(caller, IsAllowed, cancellationToken) is { NotAfter: null };
    }

    /// <summary>Throws unless <see cref="HasPermanentScopeAsync"/> is true.</summary>
    /// <exception cref="ProblemException">The caller's access expires.</exception>
    public async Task EnsurePermanentAsync(
        Caller caller,
        string scope,
        string campaign,
        CancellationToken cancellationToken
    ) => ThrowIfTemporary(!await HasPermanentScopeAsync(caller, scope, campaign, cancellationToken));

    private static void ThrowIfTemporary(bool isTemporary)
    {
        if (isTemporary)
        {
            throw new ProblemException(
                Problem.Forbidden,
                Translatable("Only an administrator whose access does not expire can do this.")
            );
        }
    }

    /// <param name="isAllowed">Whether a caller who has only one of the account's roles may perform the action.</param>
    private async ValueTask<TokenOrigin> GetOriginAsync(
        Caller caller,
        Func<Caller, bool> isAllowed,
        CancellationToken cancellationToken
    )
    {
        var createdBy = $"{caller.Name} ({caller.Id})";
        if (!StaffAccount.IsAccountId(caller.Id))
        {
            return new(createdBy, await store.FindExpiryAsync(caller.Id, cancellationToken));
        }

        var now = time.GetUtcNow();
        var account = await accounts.FindAsync(caller.Id, cancellationToken);
        var latest = (account?.Roles ?? [])
            .Where(role => isAllowed(caller with { Scopes = access.GetScopes([role], now) }))
            .Select(role => role.ExpiresAt ?? DateTimeOffset.MaxValue)
            .Append(now)
            .Max();
        return latest == DateTimeOffset.MaxValue ? new TokenOrigin(createdBy) : new TokenOrigin(createdBy, latest);
    }
}
