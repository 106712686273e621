namespace Actors.Api.Auth;

/// <summary>The administrative endpoints for tokens and console sessions.</summary>
internal static class TokenEndpoints
{
    public static void MapTokenEndpoints(this IEndpointRouteBuilder app)
    {
        var tokens = app.MapGroup("/api/tokens").RequireScope(Scopes.Admin).WithTags("Tokens");
        tokens
            .MapPost("", CreateAsync)
            .WithName("createToken")
            .WithAuditAction(PlatformAudit.CreateToken)
            .WithSummary("Creates a token. Its secret is returned only in this response.")
            .Produces<CreateTokenResponse>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status409Conflict);
        tokens
            .MapGet("", ListAsync)
            .WithName("listTokens")
            .WithSummary("Lists the active tokens, newest first, without their secrets.")
            .WithDescription("Sort by `name`, `createdAt`, `usedAt` or `expiresAt`.");
        tokens
            .MapGet("{id}", GetAsync)
            .WithName("getToken")
            .WithSummary("Returns an active token, without its secret.");
        tokens
            .MapDelete("{id}", RevokeAsync)
            .WithName("revokeToken")
            .WithAuditAction(PlatformAudit.RevokeToken)
            .WithSummary("Revokes a token immediately.")
            .Produces(StatusCodes.Status204NoContent);

        var sessions = app.MapGroup("/api/sessions").RequireScope(Scopes.Admin).WithTags("Tokens");
        sessions
            .MapGet(
                "",
                (
                    Caller caller,
                    [AsParameters] ListQuery query,
                    SessionService service,
                    CancellationToken cancellationToken
                ) => service.ListAsync(caller, query, cancellationToken)
            )
            .WithName("listSessions")
            .WithAuditAction(PlatformAudit.ViewSessions)
            .WithSummary("Lists the active console sessions.");
        sessions
            .MapDelete("{id}", EndSessionAsync)
            .WithName("endSession")
            .WithAuditAction(PlatformAudit.EndSession)
            .WithSummary("Ends a console session immediately.")
            .Produces(StatusCodes.Status204NoContent);
    }

    private static async Task<IResult> EndSessionAsync(
        Caller caller,
        string id,
        SessionService sessions,
        CancellationToken cancellationToken
    )
    {
        await sessions.EndAsync(caller, id, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> CreateAsync(
        Caller caller,
        CreateTokenRequest body,
        TokenService tokens,
        CancellationToken cancellationToken
    )
    {
        var (token, secret) = await tokens.CreateAsync(caller, body, cancellationToken);
        var created = new CreateTokenResponse(
            token.Id,
            secret,
            token.Name,
            CampaignScopes.GetNames(token.Scopes),
            token.ExpiresAt,
            CampaignScopes.GetCampaigns(token.Scopes),
            token.Orig,
            tokens.GetStorageWarning(token)?.ToString()
        );
        return Results.Created($"/api/tokens/{token.Id}", created);
    }

    private static Task<ListPage<TokenInfo>> ListAsync(
        Caller caller,
        [AsParameters] ListQuery query,
        TokenService tokens,
        CancellationToken cancellationToken
    ) => tokens.ListAsync(caller, query, cancellationToken);

    private static Task<TokenInfo> GetAsync(
        Caller caller,
        string id,
        TokenService tokens,
        CancellationToken cancellationToken
    ) => tokens.GetAsync(caller, id, cancellationToken);

    private static async Task<IResult> RevokeAsync(
        Caller caller,
        string id,
        TokenService tokens,
        CancellationToken cancellationToken
    )
    {
        await tokens.RevokeAsync(caller, id, cancellationToken);
        return Results.NoContent();
    }
}

/// <summary>A newly created token. Its secret cannot be retrieved later.</summary>
/// <param name="Id">The public id, which is used to revoke the token.</param>
/// <param name="Token">The secret to send in the Authorization header.</param>
/// <param name="Name">The display name.</param>
/// <param name="Scopes">The granted scopes.</param>
/// <param name="ExpiresAt">The expiry, or null if the token does not expire.</param>
/// <param name="Campaigns">The campaigns to which the scopes are limited. Empty means all campaigns.</param>
/// <param name="Orig">The host name of the Publik site that signs URLs with the token, or null.</param>
/// <param name="Warning">Set if the token has an <c>orig</c> and is stored unencrypted, otherwise null.</param>
public sealed record CreateTokenResponse(
    string Id,
    string Token,
    string Name,
    IReadOnlyList<string> Scopes,
    DateTimeOffset? ExpiresAt,
    IReadOnlyList<string> Campaigns,
    string? Orig = null,
    string? Warning = null
);
