using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Claims;
using Actors.Silo.Telemetry;

namespace Actors.Api.Auth;

/// <summary>Creates, validates and revokes API tokens.</summary>
internal sealed class TokenService(
    TokenStore store,
    TokenUses uses,
    MachineKey machine,
    AuditTrail audit,
    TimeProvider time
)
{
    /// <summary>
    /// How long a validated token is cached to avoid a database read per request. Other API processes may accept a
    /// revoked token for this long.
    /// </summary>
    public static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(1);
    public const int MaxNameLength = 100;
    private const int MaxCached = 10_000;
    private readonly ConcurrentDictionary<string, (Caller Caller, DateTimeOffset Until)> _cache = new(
        StringComparer.Ordinal
    );

    /// <summary>Returns the caller that a secret identifies, or null.</summary>
    /// <remarks>Only valid tokens are cached, so a flood of invalid ones cannot fill memory.</remarks>
    public async ValueTask<Caller?> FindAsync(string secret, CancellationToken cancellationToken)
    {
        if (secret.Length is 0 or > TokenSecret.MaxLength)
        {
            return null;
        }

        var hash = TokenSecret.Hash(secret);
        if (machine.IsKey(hash))
        {
            return machine.Caller;
        }

        var key = Convert.ToHexString(hash.AsSpan());
        var now = time.GetUtcNow();
        if (_cache.TryGetValue(key, out var cached) && cached.Until > now)
        {
            return cached.Caller;
        }

        var token = await store.FindByHashAsync(hash.AsMemory(), cancellationToken);
        if (token is null || !token.IsValidAt(now) || !TokenSecret.Equal(token.Hash, hash))
        {
            _cache.TryRemove(key, out _);
            return null;
        }

        if (_cache.Count >= MaxCached)
        {
            _cache.Clear();
        }

        var caller = new Caller(token.Id, token.Name, token.Scopes);
        var cacheUntil = now + CacheDuration;
        _cache[key] = (caller, token.ExpiresAt < cacheUntil ? token.ExpiresAt.Value : cacheUntil);
        return caller;
    }

    /// <summary>Describes a token for the audit log.</summary>
    public static string Describe(ApiToken token)
    {
        var expiry = token.ExpiresAt is null ? "" : $", expires {Times.Format(token.ExpiresAt)}";
        return $"{token.Name} ({token.Id}): {string.Join(' ', token.Scopes)}{expiry}";
    }

    /// <summary>Validates a token name. Line breaks are not allowed, because lists show one token per line.</summary>
    public static bool IsValidName(string name) =>
        !string.IsNullOrWhiteSpace(name) && name.Length <= MaxNameLength && !name.Any(char.IsControl);

    /// <summary>Creates a token for an administrator and records it in the audit log.</summary>
    public Task<(ApiToken Token, string Secret)> CreateAsync(
        Caller caller,
        NewToken token,
        CancellationToken cancellationToken
    ) =>
        audit.DoAsync(
            caller,
            Scopes.Admin,
            about: "",
            async () =>
            {
                if (Validate(token) is { } errors)
                {
                    throw new ProblemException(errors);
                }

                var origin = await GetOriginAsync(caller, cancellationToken);
                if (token.ExpiresAt is { } requested)
                {
                    CheckExpiry(requested);
                    origin = origin with { NotAfter = origin.Limit(requested) };
                }

                return await CreateAsync(token.Name, token.Scopes, origin, cancellationToken);
            },
            static created => Describe(created.Token)
        );

    /// <summary>Returns the origin for a new credential, which must not outlive the caller's own token.</summary>
    public async ValueTask<TokenOrigin> GetOriginAsync(Caller caller, CancellationToken cancellationToken) =>
        new($"{caller.Name} ({caller.Id})", await store.FindExpiryAsync(caller.Id, cancellationToken));

    /// <summary>Creates a token that expires at the latest time that its origin allows.</summary>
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

        return (token, secret);
    }

    public async ValueTask<bool> HasAdminAsync(CancellationToken cancellationToken) =>
        await store.CountActiveAsync(Scopes.Admin, cancellationToken) > 0;

    /// <summary>Creates the first admin token with this secret. Returns false if an admin token exists.</summary>
    public ValueTask<bool> CreateFirstAdminAsync(string secret, CancellationToken cancellationToken) =>
        store.InsertFirstAsync(
            BuildToken(AdminToken.Name, [Scopes.Admin], secret, new("server start")),
            Scopes.Admin,
            cancellationToken
        );

    /// <summary>Stores the secret from the Admin:Token setting as an admin token, unless it is stored.</summary>
    public async ValueTask EnsureAdminAsync(string secret, CancellationToken cancellationToken) =>
        await store.InsertAsync(
            BuildToken(AdminToken.Name, [Scopes.Admin], secret, new("Admin:Token")),
            cancellationToken
        );

    /// <summary>Lists the active tokens for an administrator.</summary>
    public async Task<IReadOnlyList<TokenInfo>> ListAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.EnsureScope(Auth.Scopes.Admin);
        return
        [
            .. (await ListAsync(cancellationToken))
                .Select(uses.WithLatestUse)
                .Select(token => new TokenInfo(
                    token.Id,
                    token.Name,
                    token.Scopes,
                    token.CreatedAt,
                    token.UsedAt,
                    token.UsedFor,
                    token.ExpiresAt,
                    token.CreatedBy
                )),
        ];
    }

    public async ValueTask<ImmutableArray<ApiToken>> ListAsync(CancellationToken cancellationToken) =>
        [.. (await store.ListAsync(cancellationToken)).Where(token => token.IsValidAt(time.GetUtcNow()))];

    /// <summary>Revokes a token for an administrator and records it in the audit log.</summary>
    public Task<bool> RevokeAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, about: id, async () =>
            await RevokeAsync(id, cancellationToken) ? true : throw new ProblemException(Problem.NotFound)
        );

    public ValueTask<bool> RenameAsync(string id, string name, CancellationToken cancellationToken) =>
        store.RenameAsync(id, name, cancellationToken);

    public ValueTask<ImmutableArray<string>> FindInactiveAsync(
        IReadOnlyCollection<string> ids,
        CancellationToken cancellationToken
    ) => store.FindInactiveAsync(ids, cancellationToken);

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

    private static Dictionary<string, string[]>? Validate(NewToken token)
    {
        var unknown = token
            .Scopes.Where(scope => !Auth.Scopes.IsKnown(scope))
            .Select(scope => $"There is no scope '{scope}'.")
            .ToArray();
        if (!IsValidName(token.Name))
        {
            return new() { ["name"] = [$"The name must be 1 to {MaxNameLength} characters on one line."] };
        }

        if (token.Scopes.Count == 0)
        {
            return new() { ["scopes"] = ["A token needs at least one scope."] };
        }

        if (unknown.Length > 0)
        {
            return new() { ["scopes"] = [.. unknown, $"The scopes are: {string.Join(", ", Auth.Scopes.All)}."] };
        }

        return null;
    }

    private void CheckExpiry(DateTimeOffset expiresAt)
    {
        if (expiresAt <= time.GetUtcNow())
        {
            var errors = new Dictionary<string, string[]> { ["expiresAt"] = ["The expiry must be in the future."] };
            throw new ProblemException(errors) { French = "La date d’expiration doit être dans le futur." };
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

/// <summary>The identity behind a request: an API token or a user who is signed in to the console.</summary>
/// <param name="Address">The client's IP address, or empty.</param>
/// <param name="Via">The HTTP method and path for the audit log, with secret keys masked, or empty.</param>
/// <param name="BaseUrl">The base URL of the API as this caller reaches it, without a trailing slash.</param>
internal sealed record Caller(
    string Id,
    string Name,
    ImmutableArray<string> Scopes,
    string Address = "",
    string Via = "",
    string BaseUrl = ""
)
{
    private const string ScopeClaim = "scope";

    /// <summary>Whether the call comes from a console page. <see cref="Via"/> is then the page's path.</summary>
    public bool IsConsole { get; init; }

    /// <summary>The method and the route template. Unlike <see cref="Via"/>, it has a fixed set of values.</summary>
    public string Route { get; init; } = "";

    /// <summary>Hides the path from the audit log. Use it if the path has a user id, which may be personal.</summary>
    public Caller WithoutPath() => this with { Via = IsConsole ? "" : Route };

    public ClaimsPrincipal ToPrincipal(string scheme) =>
        new(
            new ClaimsIdentity(
                [
                    new Claim(ClaimTypes.NameIdentifier, Id),
                    new Claim(ClaimTypes.Name, Name),
                    .. Scopes.Select(scope => new Claim(ScopeClaim, scope)),
                ],
                scheme
            )
        );

    /// <summary>Binds the caller as an endpoint parameter. An anonymous caller has no scopes.</summary>
    public static ValueTask<Caller?> BindAsync(HttpContext http) =>
        ValueTask.FromResult<Caller?>(From(http.User).WithRequest(http));

    public static Caller From(ClaimsPrincipal user) =>
        new(
            GetId(user) ?? "",
            user.FindFirst(ClaimTypes.Name)?.Value ?? "",
            [.. user.FindAll(ScopeClaim).Select(claim => claim.Value)]
        );

    /// <summary>Returns a copy with the IP address, path, route and base URL of a request.</summary>
    public Caller WithRequest(HttpContext http) =>
        this with
        {
            Address = http.Connection.RemoteIpAddress?.ToString() ?? "",
            Via = $"{http.Request.Method} {Masking.MaskSecrets(http.Request.Path.Value ?? "")}",
            Route = GetRoute(http),
            BaseUrl = http.RequestServices.GetRequiredService<PublicAddress>().GetBaseUrl(http.Request),
        };

    /// <summary>Throws unless the caller has this scope or the admin scope.</summary>
    /// <exception cref="ProblemException">The caller lacks the scope.</exception>
    public void EnsureScope(string scope)
    {
        if (!HasScope(scope))
        {
            throw new ProblemException(Problem.MissingScope, $"The token lacks the scope {scope}.");
        }
    }

    public bool HasScope(string scope) =>
        Scopes.Contains(scope, StringComparer.Ordinal) || Scopes.Contains(Auth.Scopes.Admin, StringComparer.Ordinal);

    public static bool HasScope(ClaimsPrincipal user, string scope) =>
        user.HasClaim(ScopeClaim, scope) || user.HasClaim(ScopeClaim, Auth.Scopes.Admin);

    public static string? GetId(ClaimsPrincipal user) => user.FindFirst(ClaimTypes.NameIdentifier)?.Value;

    private static string GetRoute(HttpContext http)
    {
        if (http.GetEndpoint() is not RouteEndpoint endpoint)
        {
            return "";
        }

        var takesAnyMethod = endpoint.Metadata.GetMetadata<HttpMethodMetadata>() is null;
        var method = takesAnyMethod ? "*" : http.Request.Method.ToUpperInvariant();
        return $"{method} {endpoint.RoutePattern.RawText}";
    }
}

/// <summary>Generates and hashes token secrets. A secret has 256 random bits, so an unsalted hash is enough.</summary>
internal static class TokenSecret
{
    public const int MaxLength = 512;

    public static string Create() => "act_" + Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32));

    public static string CreateId() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(9));

    public static ImmutableArray<byte> Hash(string secret) => [.. SHA256.HashData(Encoding.UTF8.GetBytes(secret))];

    public static bool Equal(ImmutableArray<byte> a, ImmutableArray<byte> b) =>
        CryptographicOperations.FixedTimeEquals(a.AsSpan(), b.AsSpan());
}

/// <summary>
/// An admin key that is valid until this process exits. It is written to the data folder, readable only by the owner,
/// so that the <c>demo</c> command can call the running API process without a token.
/// </summary>
internal sealed class MachineKey
{
    private readonly ImmutableArray<byte> _hash;

    public MachineKey() => _hash = TokenSecret.Hash(Secret);

    public string Secret { get; } = TokenSecret.Create();

    public Caller Caller { get; } = new("machine", "this machine", [Scopes.Admin]);

    public bool IsKey(ImmutableArray<byte> hash) => TokenSecret.Equal(hash, _hash);
}

/// <summary>
/// Bootstraps the first admin token. It comes from the Admin:Token setting, or is generated at the first start and
/// saved in the data folder.
/// </summary>
internal sealed class AdminToken(TokenService tokens, DataOptions data, AdminOptions admin)
{
    public const string Name = "admin";
    private const string FileName = "admin-token";

    /// <summary>Deletes the token file after a restore if the restored database does not contain its token.</summary>
    public static async Task DeleteStaleFileAsync(DataOptions data, TokenStore store)
    {
        var path = Path.Combine(data.FullPath, FileName);
        if (!File.Exists(path))
        {
            return;
        }

        var secret = (await File.ReadAllTextAsync(path)).Trim();
        var token = await store.FindByHashAsync(TokenSecret.Hash(secret).AsMemory(), CancellationToken.None);
        if (token is null)
        {
            File.Delete(path);
        }
    }

    /// <summary>Ensures that an admin token exists.</summary>
    /// <returns>A message for the operator if a token was generated, otherwise null.</returns>
    public async Task<string?> EnsureAsync(CancellationToken cancellationToken)
    {
        if (admin.Token is { } configured)
        {
            await tokens.EnsureAdminAsync(configured, cancellationToken);
            return null;
        }

        if (await tokens.HasAdminAsync(cancellationToken))
        {
            return null;
        }

        var secret = TokenSecret.Create();
        var path = Path.Combine(data.FullPath, FileName);

        // Write the file before the database row, because an admin token with a lost secret would lock everyone out.
        // The temporary name is unique, because another process may be creating a token in the same folder.
        var tempPath = $"{path}.{Environment.ProcessId}";
        OwnerFile.Write(tempPath, secret + "\n");
        if (!await tokens.CreateFirstAdminAsync(secret, cancellationToken))
        {
            File.Delete(tempPath);
            return null;
        }

        File.Move(tempPath, path, overwrite: true);

        // Redirected output usually ends up in a log, which must not contain the secret.
        return Console.IsOutputRedirected
            ? $"An admin token was created and saved in {path}"
            : $"The admin token is shown only once. It is also saved in {path}:\n  {secret}";
    }
}
