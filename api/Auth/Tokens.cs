using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Claims;
using Actors.Silo.Telemetry;

namespace Actors.Api.Auth;

/// <summary>Makes, finds and ends tokens.</summary>
internal sealed class TokenService(
    TokenStore store,
    TokenUses uses,
    MachineKey machine,
    AuditTrail audit,
    TimeProvider time
)
{
    /// <summary>How long an ended token may still open another process: the price of not reading the store at each request.</summary>
    public static readonly TimeSpan CacheTime = TimeSpan.FromSeconds(1);
    public const int MaxNameLength = 100;
    private const int MaxCached = 10_000;
    private readonly ConcurrentDictionary<string, (Caller Caller, DateTimeOffset Until)> _cache = new(
        StringComparer.Ordinal
    );

    /// <summary>The caller behind a secret, or null. Only hits are cached: a flood of wrong ones must not fill the memory.</summary>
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
        var cacheUntil = now + CacheTime;
        _cache[key] = (caller, token.ExpiresAt < cacheUntil ? token.ExpiresAt.Value : cacheUntil);
        return caller;
    }

    /// <summary>For the security log.</summary>
    public static string Describe(ApiToken token)
    {
        var expiry = token.ExpiresAt is null ? "" : $", expires {Times.Format(token.ExpiresAt)}";
        return $"{token.Name} ({token.Id}): {string.Join(' ', token.Scopes)}{expiry}";
    }

    /// <summary>Whether a token may be called so: lists show a token a line.</summary>
    public static bool IsName(string name) =>
        !string.IsNullOrWhiteSpace(name) && name.Length <= MaxNameLength && !name.Any(char.IsControl);

    /// <summary>Makes a token for an administrator.</summary>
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
                if (Check(token) is { } problems)
                {
                    throw new ProblemException(problems);
                }

                var origin = await GetOriginAsync(caller, cancellationToken);
                if (token.ExpiresAt is { } requested)
                {
                    CheckExpiry(requested);
                    origin = origin with { NotAfter = origin.Limit(requested) };
                }

                return await CreateAsync(token.Name, token.Scopes, origin, cancellationToken);
            },
            static made => Describe(made.Token)
        );

    /// <summary>The origin of a credential that a caller creates: it must not outlive the caller's own token.</summary>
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
        var token = NewToken(name, scopes, secret, origin);
        return await store.InsertAsync(token, cancellationToken)
            ? (token, secret)
            : throw new InvalidOperationException("A random token id was taken.");
    }

    public async ValueTask<bool> HasAdminAsync(CancellationToken cancellationToken) =>
        await store.CountActiveAsync(Scopes.Admin, cancellationToken) > 0;

    /// <summary>Makes the first admin token with this secret, unless there is an admin token already.</summary>
    public ValueTask<bool> CreateFirstAdminAsync(string secret, CancellationToken cancellationToken) =>
        store.InsertFirstAsync(
            NewToken(AdminToken.Name, [Scopes.Admin], secret, new("server start")),
            Scopes.Admin,
            cancellationToken
        );

    /// <summary>Makes sure that this secret, which the settings gave, is an admin token.</summary>
    public async ValueTask EnsureAdminAsync(string secret, CancellationToken cancellationToken) =>
        await store.InsertAsync(
            NewToken(AdminToken.Name, [Scopes.Admin], secret, new("Admin:Token")),
            cancellationToken
        );

    /// <summary>The tokens in force, for an administrator.</summary>
    public async Task<IReadOnlyList<TokenInfo>> ListAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.Needs(Auth.Scopes.Admin);
        return
        [
            .. (await ListAsync(cancellationToken))
                .Select(uses.Complete)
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

    /// <summary>Ends a token at once, for an administrator.</summary>
    public Task<bool> RevokeAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, about: id, async () =>
            await RevokeAsync(id, cancellationToken) ? true : throw new ProblemException(Problem.NotFound)
        );

    public ValueTask<bool> RenameAsync(string id, string name, CancellationToken cancellationToken) =>
        store.RenameAsync(id, name, cancellationToken);

    public ValueTask<ImmutableArray<string>> FindEndedAsync(
        IReadOnlyCollection<string> ids,
        CancellationToken cancellationToken
    ) => store.FindEndedAsync(ids, cancellationToken);

    /// <summary>Ends a token at once in this process; false when there is none of this id.</summary>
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

    private static Dictionary<string, string[]>? Check(NewToken token)
    {
        var unknown = token
            .Scopes.Where(scope => !Auth.Scopes.IsKnown(scope))
            .Select(scope => $"There is no scope '{scope}'.")
            .ToArray();
        return !IsName(token.Name) ? new() { ["name"] = [$"1 to {MaxNameLength} characters in one line."] }
            : token.Scopes.Count == 0 ? new() { ["scopes"] = ["A token needs at least one scope."] }
            : unknown.Length > 0
                ? new() { ["scopes"] = [.. unknown, $"The scopes are: {string.Join(", ", Auth.Scopes.All)}."] }
            : null;
    }

    private void CheckExpiry(DateTimeOffset expiresAt)
    {
        if (expiresAt <= time.GetUtcNow())
        {
            var errors = new Dictionary<string, string[]> { ["expiresAt"] = ["The expiry must be in the future."] };
            throw new ProblemException(errors) { French = "La date d’expiration doit être dans le futur." };
        }
    }

    private ApiToken NewToken(string name, IEnumerable<string> scopes, string secret, TokenOrigin origin) =>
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

/// <summary>Who calls: a token in force, or somebody who is signed in at the console.</summary>
/// <param name="Address">Where from, or empty.</param>
/// <param name="Via">By what, for the security log: a method and a path without keys; or empty.</param>
/// <param name="Site">The beginning of our addresses as he reaches us, without a slash at the end.</param>
internal sealed record Caller(
    string Id,
    string Name,
    ImmutableArray<string> Scopes,
    string Address = "",
    string Via = "",
    string Site = ""
)
{
    private const string ScopeClaim = "scope";

    /// <summary>Whether he acts on a page of the console; <see cref="Via"/> is then the page's path.</summary>
    public bool IsAtConsole { get; init; }

    /// <summary>The method and the route template. Unlike <see cref="Via"/>, it has a fixed set of values.</summary>
    public string Route { get; init; } = "";

    /// <summary>For auditing a route whose path has a portal's user id, which may be a name or an address.</summary>
    public Caller WithoutPath() => this with { Via = IsAtConsole ? "" : Route };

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

    /// <summary>The caller of a request, without scopes where nobody needs a token; endpoints take him as a parameter.</summary>
    public static ValueTask<Caller?> BindAsync(HttpContext http) =>
        ValueTask.FromResult<Caller?>(Of(http.User).At(http));

    public static Caller Of(ClaimsPrincipal user) =>
        new(
            IdOf(user) ?? "",
            user.FindFirst(ClaimTypes.Name)?.Value ?? "",
            [.. user.FindAll(ScopeClaim).Select(claim => claim.Value)]
        );

    /// <summary>The same caller as the sender of a request.</summary>
    public Caller At(HttpContext http) =>
        this with
        {
            Address = http.Connection.RemoteIpAddress?.ToString() ?? "",
            Via = $"{http.Request.Method} {Masking.Keys(http.Request.Path.Value ?? "")}",
            Route = RouteOf(http),
            Site = http.RequestServices.GetRequiredService<PublicAddress>().Of(http.Request),
        };

    /// <exception cref="ProblemException">The caller lacks this scope.</exception>
    public void Needs(string scope)
    {
        if (!HasScope(scope))
        {
            throw new ProblemException(Problem.MissingScope, $"The token has no scope {scope}.");
        }
    }

    public bool HasScope(string scope) =>
        Scopes.Contains(scope, StringComparer.Ordinal) || Scopes.Contains(Auth.Scopes.Admin, StringComparer.Ordinal);

    public static bool HasScope(ClaimsPrincipal user, string scope) =>
        user.HasClaim(ScopeClaim, scope) || user.HasClaim(ScopeClaim, Auth.Scopes.Admin);

    public static string? IdOf(ClaimsPrincipal user) => user.FindFirst(ClaimTypes.NameIdentifier)?.Value;

    private static string RouteOf(HttpContext http)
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

/// <summary>The secret text of a token. 256 random bits need no salt and no slow hash.</summary>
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
/// A key of this run of the server, kept in the data folder for its owner alone: by it the command <c>demo</c> on this
/// machine finds and fills the running server without asking for a token.
/// </summary>
internal sealed class MachineKey
{
    private readonly ImmutableArray<byte> _hash;

    public MachineKey() => _hash = TokenSecret.Hash(Secret);

    public string Secret { get; } = TokenSecret.Create();

    public Caller Caller { get; } = new("machine", "this machine", [Scopes.Admin]);

    public bool IsKey(ImmutableArray<byte> hash) => TokenSecret.Equal(hash, _hash);
}

/// <summary>The first way in: made at the first start and kept in the data folder, or given by the settings.</summary>
internal sealed class AdminToken(TokenService tokens, DataOptions data, AdminOptions admin)
{
    public const string Name = "admin";
    private const string FileName = "admin-token";

    /// <summary>After a restore: removes the file of a token that the restored database does not know.</summary>
    public static async Task ForgetUnknownAsync(DataOptions data, TokenStore store)
    {
        var path = Path.Combine(data.FullPath, FileName);
        if (
            File.Exists(path)
            && await store.FindByHashAsync(
                TokenSecret.Hash((await File.ReadAllTextAsync(path)).Trim()).AsMemory(),
                CancellationToken.None
            )
                is null
        )
        {
            File.Delete(path);
        }
    }

    /// <summary>What to tell the person who started the server, or null when there is nothing new.</summary>
    public async Task<string?> EnsureAsync(CancellationToken cancellationToken)
    {
        if (admin.Token is { } given)
        {
            await tokens.EnsureAdminAsync(given, cancellationToken);
            return null;
        }

        if (await tokens.HasAdminAsync(cancellationToken))
        {
            return null;
        }

        var secret = TokenSecret.Create();
        var path = Path.Combine(data.FullPath, FileName);
        // on disk before it counts: a token that nobody knows would lock everybody out; under a name of its own, since
        // another process that makes one at the same moment may keep its token in the same folder
        var draft = $"{path}.{Environment.ProcessId}";
        OwnerFile.Write(draft, secret + "\n");
        if (!await tokens.CreateFirstAdminAsync(secret, cancellationToken))
        {
            File.Delete(draft);
            return null;
        }

        File.Move(draft, path, overwrite: true);
        // a log is read by more people than a terminal
        return Console.IsOutputRedirected
            ? $"An admin token was made; it is kept in {path}"
            : $"The admin token, shown this once and kept in {path}:\n  {secret}";
    }
}
