using System.Buffers.Text;

namespace Actors.Api.Notifications;

/// <summary>Endpoint metadata: needs a token of a user, or also one of his devices.</summary>
internal sealed record RequiredUser(bool OrDevice = false);

/// <summary>Who calls the routes of users.</summary>
/// <param name="Device">The device whose token it is, or null when it is the portal's for the user.</param>
/// <param name="Expires">Until when the token is good; null for a device's, which ends with the device.</param>
internal sealed record UserCaller(string User, string? Device, DateTimeOffset? Expires);

/// <summary>Lets users in by their tokens.</summary>
internal static class UserAccess
{
    private const string Bearer = "Bearer ";

    /// <summary>Only users get in; <see cref="CallerOf"/> tells who.</summary>
    public static TBuilder RequireUser<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new RequiredUser());

    /// <summary>A device may act for itself, too.</summary>
    public static RouteHandlerBuilder OrDevice(this RouteHandlerBuilder route) =>
        route.WithMetadata(new RequiredUser(OrDevice: true));

    /// <summary>Turns away whoever is no user, before anything of his is read. Needs the route.</summary>
    public static void UseUsers(this IApplicationBuilder app) =>
        app.Use(
            async (context, next) =>
            {
                if (
                    context.GetEndpoint()?.Metadata.GetMetadata<RequiredUser>() is { } required
                    && await AdmitAsync(context, required) is { } problem
                )
                {
                    await problem.ExecuteAsync(context);
                    return;
                }

                await next(context);
            }
        );

    public static UserCaller CallerOf(this HttpContext http) => (UserCaller)http.Items[typeof(UserCaller)]!;

    public static IUserGrain GrainOf(this IGrainFactory grains, HttpContext http) =>
        grains.GetUserGrain(http.CallerOf().User);

    /// <summary>Finds out who calls; a problem when that is nobody, or a device where it must not.</summary>
    private static async ValueTask<IResult?> AdmitAsync(HttpContext http, RequiredUser required)
    {
        if (TokenOf(http.Request) is not { } token)
        {
            return PushProblems.UserTokenNeeded.ToResult(
                "Send a token of POST /api/users/{id}/tokens: Authorization: Bearer usr_…"
            );
        }

        var (caller, isExpired) = await http
            .RequestServices.GetRequiredService<UserTokens>()
            .ReadAsync(token, http.RequestAborted);
        if (caller is null)
        {
            return await http.CountFailedAttemptAsync(GuessKind.UserTokens) is { } wait
                ? http.TooManyAttempts(wait)
                : PushProblems.UserTokenNeeded.ToResult("This is no token of a user.");
        }

        if (isExpired)
        {
            return PushProblems.UserTokenExpired.ToResult();
        }

        http.Items[typeof(UserCaller)] = caller;
        var grains = http.RequestServices.GetRequiredService<IGrainFactory>();
        return caller.Device is not { } device ? null
            : !await grains.GrainOf(http).HasDeviceAsync(device)
                ? PushProblems.UserTokenExpired.ToResult("The device was removed.")
            : !required.OrDevice ? PushProblems.DeviceTokenOnly.ToResult()
            : null;
    }

    private static string? TokenOf(HttpRequest request)
    {
        var header = request.Headers.Authorization.ToString();
        return header.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase) ? header[Bearer.Length..].Trim()
            : request.Path.StartsWithSegments(TokenAuthenticationHandler.HubPrefix, StringComparison.Ordinal)
            && request.Query["access_token"] is [{ Length: > 0 } token]
                ? token
            : null;
    }
}

/// <summary>
/// Tokens that a portal has made for its users' pages, and those by which a device acts when no page is open. They carry
/// whose they are, signed (HMAC-SHA-256, RFC 2104), so that none of them is stored; a device's ends with the device.
/// </summary>
internal sealed class UserTokens(SettingStore settings, TimeProvider time)
{
    public const string Prefix = "usr_";

    private const char Separator = '\n';

    private byte[]? _key;

    public ValueTask<string> ForUserAsync(string user, DateTimeOffset expires, CancellationToken cancellationToken) =>
        SignAsync(
            string.Create(CultureInfo.InvariantCulture, $"{expires.ToUnixTimeSeconds()}{Separator}{Separator}{user}"),
            cancellationToken
        );

    public ValueTask<string> ForDeviceAsync(string user, string device, CancellationToken cancellationToken) =>
        SignAsync($"0{Separator}{device}{Separator}{user}", cancellationToken);

    /// <summary>Whose token it is, or null; and whether it has expired.</summary>
    public async ValueTask<(UserCaller? Caller, bool IsExpired)> ReadAsync(
        string token,
        CancellationToken cancellationToken
    )
    {
        if (
            token.Length > 1_024
            || !token.StartsWith(Prefix, StringComparison.Ordinal)
            || token.IndexOf('.', StringComparison.Ordinal) is not (> 0 and var end)
            || !Base64Url.IsValid(token.AsSpan(Prefix.Length, end - Prefix.Length))
            || !Base64Url.IsValid(token.AsSpan(end + 1))
        )
        {
            return default;
        }

        var claims = Base64Url.DecodeFromChars(token.AsSpan(Prefix.Length, end - Prefix.Length));
        if (
            !CryptographicOperations.FixedTimeEquals(
                await HashAsync(claims, cancellationToken),
                Base64Url.DecodeFromChars(token.AsSpan(end + 1))
            )
        )
        {
            return default;
        }

        var parts = Encoding.UTF8.GetString(claims).Split(Separator, 3);
        var seconds = long.Parse(parts[0], CultureInfo.InvariantCulture);
        DateTimeOffset? expires = seconds > 0 ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null;
        return (new UserCaller(parts[2], parts[1].Length > 0 ? parts[1] : null, expires), time.GetUtcNow() >= expires);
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
