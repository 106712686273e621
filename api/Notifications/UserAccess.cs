using System.Buffers.Text;

namespace Actors.Api.Notifications;

/// <summary>Endpoint metadata that requires a user token.</summary>
/// <param name="OrDevice">Whether a device token is also accepted.</param>
internal sealed record RequiredUser(bool OrDevice = false);

/// <summary>The user that a user token or device token authenticates.</summary>
/// <param name="Device">The device id for a device token, or null for a user token.</param>
/// <param name="Expires">When the token expires. Null for a device token, which lasts as long as the device.</param>
internal sealed record UserCaller(string User, string? Device, DateTimeOffset? Expires);

/// <summary>Authenticates requests with user tokens and device tokens.</summary>
internal static class UserAccess
{
    private const string Bearer = "Bearer ";

    /// <summary>Requires a user token. Handlers get the user from <see cref="GetUserCaller"/>.</summary>
    public static TBuilder RequireUser<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new RequiredUser());

    /// <summary>Allows a device token in addition to a user token.</summary>
    public static RouteHandlerBuilder AllowDeviceToken(this RouteHandlerBuilder route) =>
        route.WithMetadata(new RequiredUser(OrDevice: true));

    /// <summary>Adds middleware that checks the token before the body is read. Must run after routing.</summary>
    public static void UseUserAuthentication(this IApplicationBuilder app) =>
        app.Use(
            async (context, next) =>
            {
                if (
                    context.GetEndpoint()?.Metadata.GetMetadata<RequiredUser>() is { } required
                    && await AuthenticateAsync(context, required) is { } problem
                )
                {
                    await problem.ExecuteAsync(context);
                    return;
                }

                await next(context);
            }
        );

    public static UserCaller GetUserCaller(this HttpContext http) => (UserCaller)http.Items[typeof(UserCaller)]!;

    public static IUserGrain GetCurrentUserGrain(this IGrainFactory grains, HttpContext http) =>
        grains.GetUserGrain(http.GetUserCaller().User);

    /// <summary>Authenticates and authorizes the caller. Returns a problem response, or null on success.</summary>
    private static async ValueTask<IResult?> AuthenticateAsync(HttpContext http, RequiredUser required)
    {
        if (GetToken(http.Request) is not { } token)
        {
            return PushProblems.UserTokenNeeded.ToResult(
                "Create a token with POST /api/users/{id}/tokens and send it as Authorization: Bearer usr_…"
            );
        }

        var (caller, isExpired) = await http
            .RequestServices.GetRequiredService<UserTokens>()
            .ReadAsync(token, http.RequestAborted);
        if (caller is null)
        {
            return await http.CountFailedAttemptAsync(GuessKind.UserTokens) is { } wait
                ? http.TooManyAttempts(wait)
                : PushProblems.UserTokenNeeded.ToResult("The token is not a valid user token.");
        }

        if (isExpired)
        {
            return PushProblems.UserTokenExpired.ToResult();
        }

        http.Items[typeof(UserCaller)] = caller;
        if (caller.Device is not { } device)
        {
            return null;
        }

        var grains = http.RequestServices.GetRequiredService<IGrainFactory>();
        if (!await grains.GetCurrentUserGrain(http).HasDeviceAsync(device))
        {
            return PushProblems.UserTokenExpired.ToResult("The device was removed.");
        }

        return required.OrDevice ? null : PushProblems.DeviceTokenOnly.ToResult();
    }

    private static string? GetToken(HttpRequest request)
    {
        var header = request.Headers.Authorization.ToString();
        if (header.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase))
        {
            return header[Bearer.Length..].Trim();
        }

        // Browsers cannot set headers on a WebSocket request, so hubs also accept the token in the query string.
        var isHub = request.Path.StartsWithSegments(TokenAuthenticationHandler.HubPrefix, StringComparison.Ordinal);
        return isHub && request.Query["access_token"] is [{ Length: > 0 } token] ? token : null;
    }
}

/// <summary>
/// Issues and validates user tokens, which a portal requests for its users' pages, and device tokens, which a service
/// worker uses while no page is open. Tokens are not stored: they contain their claims, signed with HMAC-SHA-256
/// (RFC 2104). A device token is valid until the device is removed.
/// </summary>
internal sealed class UserTokens(SettingStore settings, TimeProvider time)
{
    public const string Prefix = "usr_";

    private const char Separator = '\n';
    private const int MaxTokenLength = 1_024;

    private byte[]? _key;

    public ValueTask<string> CreateUserTokenAsync(
        string user,
        DateTimeOffset expires,
        CancellationToken cancellationToken
    ) =>
        SignAsync(
            string.Create(CultureInfo.InvariantCulture, $"{expires.ToUnixTimeSeconds()}{Separator}{Separator}{user}"),
            cancellationToken
        );

    public ValueTask<string> CreateDeviceTokenAsync(string user, string device, CancellationToken cancellationToken) =>
        SignAsync($"0{Separator}{device}{Separator}{user}", cancellationToken);

    /// <summary>Validates a token. Returns its caller (null if it is invalid) and whether it has expired.</summary>
    public async ValueTask<(UserCaller? Caller, bool IsExpired)> ReadAsync(
        string token,
        CancellationToken cancellationToken
    )
    {
        if (token.Length > MaxTokenLength || !token.StartsWith(Prefix, StringComparison.Ordinal))
        {
            return default;
        }

        var dot = token.IndexOf('.', StringComparison.Ordinal);
        if (dot < 0)
        {
            return default;
        }

        var encodedClaims = token[Prefix.Length..dot];
        var encodedSignature = token[(dot + 1)..];
        if (!Base64Url.IsValid(encodedClaims) || !Base64Url.IsValid(encodedSignature))
        {
            return default;
        }

        var claims = Base64Url.DecodeFromChars(encodedClaims);
        var expectedSignature = await HashAsync(claims, cancellationToken);
        if (!CryptographicOperations.FixedTimeEquals(expectedSignature, Base64Url.DecodeFromChars(encodedSignature)))
        {
            return default;
        }

        var parts = Encoding.UTF8.GetString(claims).Split(Separator, 3);
        var seconds = long.Parse(parts[0], CultureInfo.InvariantCulture);
        DateTimeOffset? expires = seconds > 0 ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null;
        var device = parts[1].Length > 0 ? parts[1] : null;
        return (new UserCaller(parts[2], device, expires), time.GetUtcNow() >= expires);
    }

    private async ValueTask<string> SignAsync(string claims, CancellationToken cancellationToken)
    {
        var bytes = Encoding.UTF8.GetBytes(claims);
        var hash = await HashAsync(bytes, cancellationToken);
        return $"{Prefix}{Base64Url.EncodeToString(bytes)}.{Base64Url.EncodeToString(hash)}";
    }

    private async ValueTask<byte[]> HashAsync(byte[] claims, CancellationToken cancellationToken)
    {
        _key ??= await settings.GetOrCreateAsync(
            "push-token-key",
            static () => RandomNumberGenerator.GetBytes(32),
            cancellationToken
        );
        return HMACSHA256.HashData(_key, claims);
    }
}
