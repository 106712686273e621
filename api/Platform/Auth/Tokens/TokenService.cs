using System.Collections.Concurrent;

namespace Actors.Api.Auth;

/// <summary>Creates, validates and revokes API tokens.</summary>
public sealed class TokenService(
    TokenStore store,
    StaffAccountStore accounts,
    TokenUses uses,
    AccessExpiryService expiry,
    StaffActions actions,
    AccessCatalog access,
    CampaignLimitValidator limits,
    CredentialNotices notices,
    TimeProvider time
)
{
    /// <summary>
    /// How long a validated token is cached to avoid a database read per request. Other API processes may accept a
    /// revoked token for this long.
    /// </summary>
    public static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(1);
    public const int MaxNameLength = 100;

    /// <summary>The creator that is recorded for the first administrator token.</summary>
    public const string InitialTokenCreator = "Admin:Token";
    private const int MaxCachedTokens = 10_000;
    private readonly ConcurrentDictionary<string, (Caller Caller, DateTimeOffset Until)> _cache = new(
        StringComparer.Ordinal
    );

    /// <summary>Returns the caller that a secret identifies, or null.</summary>
    /// <remarks>Only valid tokens are cached, so a flood of invalid ones cannot fill memory.</remarks>
    public async ValueTask<Caller?> FindCallerAsync(string secret, CancellationToken cancellationToken)
    {
        if (secret.Length is 0 or > TokenSecret.MaxLength)
        {
            return null;
        }

        var hash = TokenSecret.Hash(secret);
        var key = Convert.ToHexString(hash.AsSpan());
        var now = time.GetUtcNow();
        if (_cache.TryGetValue(key, out var cached) && cached.Until > now && cached.Until <= now + CacheDuration)
        {
            return cached.Caller;
        }

        var token = await store.FindByHashAsync(hash.AsMemory(), cancellationToken);
        if (token is null || !token.IsValidAt(now) || !TokenSecret.HashesEqual(token.Hash, hash))
        {
            _cache.TryRemove(key, out _);
            return null;
        }

        if (_cache.Count >= MaxCachedTokens)
        {
            _cache.Clear();
        }

        var caller = new Caller(token.Id, token.Name, token.Scopes);
        var cacheUntil = now + CacheDuration;
        _cache[key] = (caller, token.ExpiresAt < cacheUntil ? token.ExpiresAt.Value : cacheUntil);
        return caller;
    }

    /// <summary>Describes a token for the audit log.</summary>
    public static AuditDetails Describe(ApiToken token)
    {
        var orig = token.Orig is null ? "" : $", signs for {token.Orig}";
        return $"{token.Name} ({token.Id}): {DescribeScopes(token)}" + AuditWords.Expiry(token.ExpiresAt) + orig;
    }

    /// <summary>Lists a token's scopes and, if it is limited, its campaigns.</summary>
    public static string DescribeScopes(ApiToken token)
    {
        var names = string.Join(' ', CampaignScopes.GetNames(token.Scopes));
        var campaigns = CampaignScopes.GetCampaigns(token.Scopes);
        return campaigns.Count == 0 ? names : $"{names} only for {string.Join(' ', campaigns)}";
    }

    /// <summary>Validates a token name. Line breaks are not allowed, because lists show one token per line.</summary>
    public static bool IsValidName(string name) =>
        !string.IsNullOrWhiteSpace(name) && name.Length <= MaxNameLength && !name.Any(char.IsControl);

    /// <summary>Creates a token at an administrator's request, and records that in the audit log.</summary>
    public Task<(ApiToken Token, string Secret)> CreateAsync(
        Caller caller,
        CreateTokenRequest token,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PlatformAudit.CreateToken,
            Scopes.Admin,
            about: "",
            async () =>
            {
                if (Validate(token) is { } errors)
                {
                    throw new ProblemException(errors);
                }

                var scopes = await LimitScopesAsync(token.Scopes, token.Campaigns ?? [], cancellationToken);
                var origin = await expiry.GetOriginAsync(caller, cancellationToken);
                if (token.ExpiresAt is { } requested)
                {
                    ThrowIfExpiryIsPast(requested);
                    origin = origin with { NotAfter = origin.LimitExpiry(requested) };
                }

                if (token.Orig is { } orig)
                {
                    return await CreateSigningKeyAsync(token.Name, scopes, origin, orig, cancellationToken);
                }

                return await CreateAsync(token.Name, scopes, origin, cancellationToken);
            },
            static created => Describe(created.Token)
        );

    /// <summary>Returns the scopes to store for a token that is limited to campaigns.</summary>
    /// <param name="campaigns">The slugs. If there are none, the scopes are not limited.</param>
    /// <exception cref="ProblemException">A scope cannot be limited, or a campaign does not exist.</exception>
    public async Task<IEnumerable<string>> LimitScopesAsync(
        IReadOnlyList<string> scopes,
        IReadOnlyList<string> campaigns,
        CancellationToken cancellationToken
    )
    {
        // Other scopes would defeat the limit. For example, admin can read every campaign, and audit.read names them.
        if (campaigns.Count > 0 && scopes.FirstOrDefault(scope => !access.CanBeLimited(scope)) is { } other)
        {
            var error = Translatable("The scope {scope} cannot be limited to events. Use a separate API key.", other);
            throw ProblemException.ForField("scopes", error);
        }

        await limits.EnsureValidAsync(campaigns, cancellationToken);
        return access.Limit(scopes, campaigns);
    }

    /// <summary>Creates a token that expires at <see cref="TokenOrigin.NotAfter"/>, or never if that is null.</summary>
    public async ValueTask<(ApiToken Token, string Secret)> CreateAsync(
        string name,
        IEnumerable<string> scopes,
        TokenOrigin origin,
        CancellationToken cancellationToken
    )
    {
        var secret = TokenSecret.Create();
        var token = BuildToken(name, scopes, secret, origin);
        if (!await store.InsertAsync(token, cancellationToken))
        {
            throw new InvalidOperationException("The randomly generated token id is already in use.");
        }

        await NotifyCreatorAsync(token, origin.Notice);
        return (token, secret);
    }

    /// <summary>Creates a token that is also the shared key with which a Publik site signs URLs.</summary>
    /// <exception cref="ProblemException">The host name is invalid, or the site has too many keys.</exception>
    public async Task<(ApiToken Token, string Secret)> CreateSigningKeyAsync(
        string name,
        IEnumerable<string> scopes,
        TokenOrigin origin,
        string orig,
        CancellationToken cancellationToken
    )
    {
        if (!SignedUrl.IsValidOrig(orig))
        {
            var error = Translatable("Enter only the host name of the Publik site, such as forms.example.org.");
            throw ProblemException.ForField("orig", error);
        }

        var host = orig.ToLowerInvariant();
        var existing = await store.ListSigningKeysAsync(host, cancellationToken);
        if (existing.Length >= TokenStore.MaxSigningKeysPerOrig)
        {
            var error = Translatable("This Publik site has too many API keys. Revoke one first.");
            throw new ProblemException(Problem.Conflict, error);
        }

        var secret = TokenSecret.Create();
        var token = BuildToken(name, scopes, secret, origin) with { Orig = host };
        if (!await store.InsertSigningKeyAsync(new SigningKey(token, secret), cancellationToken))
        {
            throw new InvalidOperationException("The randomly generated token id is already in use.");
        }

        await NotifyCreatorAsync(token, origin.Notice);
        return (token, secret);
    }

    /// <summary>Returns a warning for the creator of a token whose secret is stored in clear, or null.</summary>
    public LocalizableText? GetStorageWarning(ApiToken token)
    {
        if (token.Orig is null || store.EncryptsSigningKeys)
        {
            return null;
        }

        return Translatable(
            "This key is stored unencrypted in the database and its backups. Set Secrets:Key to encrypt it."
        );
    }

    public async ValueTask<bool> HasAdminTokenAsync(CancellationToken cancellationToken) =>
        await store.CountActiveAsync(Scopes.Admin, cancellationToken) > 0;

    /// <summary>Creates the first admin token with this secret. Returns false if an admin token exists.</summary>
    public ValueTask<bool> CreateFirstAdminAsync(string secret, CancellationToken cancellationToken) =>
        store.InsertIfNoneHasScopeAsync(
            BuildToken(InitialAdminToken.Name, [Scopes.Admin], secret, new("server start")),
            Scopes.Admin,
            cancellationToken
        );

    /// <summary>Stores the Admin:Token setting as an admin token, and revokes the setting's other values.</summary>
    /// <returns>False if this value was revoked. A process with an outdated setting then changes nothing.</returns>
    public async ValueTask<bool> EnsureAdminAsync(string secret, CancellationToken cancellationToken)
    {
        var current = BuildToken(InitialAdminToken.Name, [Scopes.Admin], secret, new(InitialTokenCreator));
        await store.InsertAsync(current, cancellationToken);
        var active = await ListAsync(cancellationToken);
        if (active.FirstOrDefault(token => TokenSecret.HashesEqual(token.Hash, current.Hash)) is not { } stored)
        {
            return false;
        }

        foreach (var former in active.Where(token => token.CreatedBy is InitialTokenCreator && token.Id != stored.Id))
        {
            await RevokeAsync(former.Id, cancellationToken);
        }

        return true;
    }

    /// <summary>Stores a token whose ID and secret the caller has derived. Does nothing if it exists.</summary>
    public async ValueTask EnsureAsync(
        string id,
        string secret,
        string name,
        string scope,
        TokenOrigin origin,
        CancellationToken cancellationToken
    ) => await store.InsertAsync(BuildToken(name, [scope], secret, origin) with { Id = id }, cancellationToken);

    /// <summary>Lists the active tokens, newest first. The caller must be an administrator.</summary>
    public async Task<ListPage<TokenInfo>> ListAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.Admin);
        var tokens = await ListAsync(cancellationToken);
        return tokens
            .Select(ToInfo)
            .Reverse()
            .Page(
                query,
                token =>
                    $"{token.Name} {token.Id} {string.Join(' ', token.Scopes.Concat(token.Campaigns))} {token.Orig}",
                ("name", token => token.Name),
                ("createdAt", token => token.CreatedAt),
                ("usedAt", token => token.UsedAt),
                ("expiresAt", token => token.ExpiresAt)
            );
    }

    /// <summary>Returns an active token. The caller must be an administrator.</summary>
    public async Task<TokenInfo> GetAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        var tokens = await ListAsync(cancellationToken);
        return ToInfo(tokens.FirstOrDefault(token => token.Id == id) ?? throw new ProblemException(Problem.NotFound));
    }

    /// <summary>
    /// Lists the active tokens that an account or token created, newest first. It includes those created with such a
    /// token, even if that one has been revoked since.
    /// </summary>
    public async Task<IReadOnlyList<TokenInfo>> ListCreatedByAsync(string id, CancellationToken cancellationToken)
    {
        var all = await store.ListAsync(cancellationToken);
        var byCreator = all.ToLookup(token => TokenOrigin.FindCreatorId(token.CreatedBy), StringComparer.Ordinal);
        var created = byCreator[id].ToList();
        for (var index = 0; index < created.Count; index++)
        {
            created.AddRange(byCreator[created[index].Id]);
        }

        var active = created.Where(token => token.IsValidAt(time.GetUtcNow()));
        return [.. active.OrderByDescending(token => token.CreatedAt).Select(ToInfo)];
    }

    public async ValueTask<ImmutableArray<ApiToken>> ListAsync(CancellationToken cancellationToken) =>
        [.. (await store.ListAsync(cancellationToken)).Where(token => token.IsValidAt(time.GetUtcNow()))];

    /// <summary>Revokes a token at an administrator's request, and records that in the audit log.</summary>
    public Task<bool> RevokeAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.RevokeToken, Scopes.Admin, about: id, async () =>
            await RevokeAsync(id, cancellationToken) ? true : throw new ProblemException(Problem.NotFound)
        );

    public ValueTask<bool> RenameAsync(string id, string name, CancellationToken cancellationToken) =>
        store.RenameAsync(id, name, cancellationToken);

    public ValueTask<ImmutableArray<string>> FindInactiveIdsAsync(
        IReadOnlyCollection<string> ids,
        CancellationToken cancellationToken
    ) => store.FindInactiveIdsAsync(ids, cancellationToken);

    /// <summary>Revokes a token and evicts it from the local cache. Returns false if it was not found.</summary>
    public async ValueTask<bool> RevokeAsync(string id, CancellationToken cancellationToken)
    {
        var revoked = await store.RevokeAsync(id, time.GetUtcNow(), cancellationToken);
        foreach (var (key, entry) in _cache)
        {
            if (entry.Caller.Id == id)
            {
                _cache.TryRemove(key, out _);
            }
        }

        return revoked;
    }

    private Dictionary<string, LocalizableText[]>? Validate(CreateTokenRequest token)
    {
        var unknown = token
            .Scopes.Where(scope => !access.IsKnown(scope))
            .Select(scope => Translatable("There is no scope '{scope}'.", scope))
            .ToArray();
        if (!IsValidName(token.Name))
        {
            return new()
            {
                ["name"] = [Translatable("The name must be 1 to {max} characters on one line.", MaxNameLength)],
            };
        }

        if (token.Scopes.Count == 0)
        {
            return new() { ["scopes"] = [Translatable("A token needs at least one scope.")] };
        }

        if (unknown.Length > 0)
        {
            return new()
            {
                ["scopes"] =
                [
                    .. unknown,
                    Translatable("The scopes are: {scopes}.", string.Join(", ", access.AllScopes)),
                ],
            };
        }

        return null;
    }

    /// <summary>Emails the owner of the staff account that created a token, also that of a print terminal.</summary>
    private async Task NotifyCreatorAsync(ApiToken token, LocalizableText notice)
    {
        if (
            TokenOrigin.FindCreatorId(token.CreatedBy) is { } id
            && await accounts.FindAsync(id, CancellationToken.None) is { } account
        )
        {
            await notices.SendAsync(account, notice);
        }
    }

    private TokenInfo ToInfo(ApiToken stored)
    {
        var token = uses.WithLatestUse(stored);
        return new TokenInfo(
            token.Id,
            token.Name,
            CampaignScopes.GetNames(token.Scopes),
            token.CreatedAt,
            token.UsedAt,
            token.UsedFor,
            token.ExpiresAt,
            token.CreatedBy,
            CampaignScopes.GetCampaigns(token.Scopes),
            token.Orig
        );
    }

    private void ThrowIfExpiryIsPast(DateTimeOffset expiresAt)
    {
        if (expiresAt <= time.GetUtcNow())
        {
            throw ProblemException.ForField("expiresAt", Translatable("The expiry must be in the future."));
        }
    }

    private ApiToken BuildToken(string name, IEnumerable<string> scopes, string secret, TokenOrigin origin) =>
        new(
            TokenSecret.CreateId(),
            name,
            [.. scopes.Distinct(StringComparer.Ordinal)],
            TokenSecret.Hash(secret),
            time.GetUtcNow(),
            RevokedAt: null,
            origin.NotAfter,
            origin.CreatedBy
        );
}
