namespace Actors.Api.Notifications;

/// <summary>Authenticates requests with user tokens and device tokens.</summary>
internal static class UserTokenAuthentication
{
    private const string BearerPrefix = "Bearer ";

    public static ModuleTokenScheme Scheme { get; } =
        new(
            "UserToken",
            UserTokens.Prefix,
            "A token for one user, created with POST /api/users/{id}/tokens, or a device token of the user."
        );

    /// <summary>Requires a user token. Handlers get the user from <see cref="GetUserCaller"/>.</summary>
    public static TBuilder RequireUserToken<TBuilder>(this TBuilder builder)
        where TBuilder : IEndpointConventionBuilder => builder.WithMetadata(new RequiresUser());

    /// <summary>Allows a device token in addition to a user token.</summary>
    public static RouteHandlerBuilder AllowDeviceToken(this RouteHandlerBuilder route) =>
        route.WithMetadata(new RequiresUser(AllowsDeviceToken: true));

    /// <summary>
    /// Adds middleware that validates user and device tokens before the request body is read. Call it after routing.
    /// </summary>
    public static void UseUserAuthentication(this IApplicationBuilder app) =>
        app.Use(
            async (context, next) =>
            {
                if (
                    context.GetEndpoint()?.Metadata.GetMetadata<RequiresUser>() is { } required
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
    private static async ValueTask<IResult?> AuthenticateAsync(HttpContext http, RequiresUser required)
    {
        if (GetToken(http.Request) is not { } token)
        {
            return PushProblems.UserTokenNeeded.ToResult(
                Translatable(
                    "Create a token with POST {path} and send it as Authorization: Bearer usr_…",
                    "/api/users/{id}/tokens"
                )
            );
        }

        var (caller, isExpired) = await http
            .RequestServices.GetRequiredService<UserTokens>()
            .ValidateAsync(token, http.RequestAborted);
        if (caller is null)
        {
            return await http.CountFailedAttemptAsync(PushGuesses.UserTokens) is { } wait
                ? http.CreateTooManyAttemptsResult(wait)
                : PushProblems.UserTokenNeeded.ToResult(Translatable("The token is not a valid user token."));
        }

        if (isExpired)
        {
            var problem = caller.Device is null ? PushProblems.UserTokenExpired : PushProblems.DeviceTokenOutdated;
            return problem.ToResult();
        }

        http.Items[typeof(UserCaller)] = caller;
        if (caller.ExpiresAt is { } expiresAt)
        {
            HubCredentialFilter.SetCredential(http, new UserCredential(caller.User, expiresAt, caller.KeyGeneration));
        }

        if (caller.Device is not { } device)
        {
            return null;
        }

        var grains = http.RequestServices.GetRequiredService<IGrainFactory>();
        if (!await grains.GetCurrentUserGrain(http).HasDeviceAsync(device))
        {
            return PushProblems.UserTokenExpired.ToResult(Translatable("The device was removed."));
        }

        return required.AllowsDeviceToken ? null : PushProblems.DeviceTokenNotAllowed.ToResult();
    }

    private static string? GetToken(HttpRequest request)
    {
        var header = request.Headers.Authorization.ToString();
        if (header.StartsWith(BearerPrefix, StringComparison.OrdinalIgnoreCase))
        {
            return header[BearerPrefix.Length..].Trim();
        }

        // Browsers cannot set headers on a WebSocket request, so hubs also accept the token in the query string.
        var isHub = request.Path.StartsWithSegments(TokenAuthenticationHandler.HubPrefix, StringComparison.Ordinal);
        return isHub && request.Query["access_token"] is [{ Length: > 0 } token] ? token : null;
    }
}
