using System.Text.Json.Serialization;

namespace Actors.Api.Auth;

/// <summary>Tokens over HTTP, for admins.</summary>
internal static class TokenEndpoints
{
    public static void MapTokens(this IEndpointRouteBuilder app)
    {
        var tokens = app.MapGroup("/api/tokens").RequireScope(Scopes.Admin).WithTags("Tokens");
        tokens
            .MapPost("", CreateAsync)
            .WithName("createToken")
            .WithSummary("Makes a token; its secret is in this answer and nowhere else.")
            .Produces<CreatedToken>(StatusCodes.Status201Created)
            .ProducesValidationProblem();
        tokens
            .MapGet("", ListAsync)
            .WithName("listTokens")
            .WithSummary("The tokens in force, without their secrets.")
            .Produces<TokenList>();
        tokens
            .MapDelete("{id}", RevokeAsync)
            .WithName("revokeToken")
            .WithSummary("Ends a token at once.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);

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
            .WithSummary("Who is signed in at the console.");
        sessions
            .MapDelete("{id}", EndSessionAsync)
            .WithName("endSession")
            .WithSummary("Signs somebody out of the console at once.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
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
        NewToken body,
        TokenService tokens,
        CancellationToken cancellationToken
    )
    {
        var (token, secret) = await tokens.CreateAsync(caller, body, cancellationToken);
        var created = new CreatedToken(token.Id, secret, token.Name, token.Scopes, token.ExpiresAt);
        return Results.Created($"/api/tokens/{token.Id}", created);
    }

    private static async Task<TokenList> ListAsync(
        Caller caller,
        TokenService tokens,
        CancellationToken cancellationToken
    ) => new(await tokens.ListAsync(caller, cancellationToken));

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

/// <summary>A token to make.</summary>
/// <param name="Name">What its owner calls it.</param>
/// <param name="Scopes">What it may do.</param>
/// <param name="ExpiresAt">When it expires (ISO 8601), at the latest with the caller's token. Default: never.</param>
public sealed record NewToken(
    [property: Required, StringLength(TokenService.MaxNameLength, MinimumLength = 1)] string Name,
    [property: Required, MinLength(1), MaxLength(32)] IReadOnlyList<string> Scopes,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? ExpiresAt = null
);

/// <summary>A token that was just made; its secret is shown this once.</summary>
/// <param name="Id">Its public id.</param>
/// <param name="Token">The secret.</param>
/// <param name="Name">Its name.</param>
/// <param name="Scopes">What it may do.</param>
/// <param name="ExpiresAt">When it expires, or null for never.</param>
public sealed record CreatedToken(
    string Id,
    string Token,
    string Name,
    IReadOnlyList<string> Scopes,
    DateTimeOffset? ExpiresAt
);

/// <summary>A token in force.</summary>
/// <param name="Id">Its public id.</param>
/// <param name="Name">Its name.</param>
/// <param name="Scopes">What it may do.</param>
/// <param name="CreatedAt">When it was made.</param>
/// <param name="UsedAt">When it was last used, or null; uses at other processes show within ten seconds.</param>
/// <param name="UsedFor">The method and path of that request, without keys; or null.</param>
/// <param name="ExpiresAt">When it expires, or null for never.</param>
/// <param name="CreatedBy">Who created it, or null if that was not recorded.</param>
public sealed record TokenInfo(
    string Id,
    string Name,
    IReadOnlyList<string> Scopes,
    DateTimeOffset CreatedAt,
    DateTimeOffset? UsedAt,
    string? UsedFor,
    DateTimeOffset? ExpiresAt,
    string? CreatedBy
);

/// <summary>The tokens in force.</summary>
/// <param name="Tokens">The oldest first.</param>
public sealed record TokenList(IReadOnlyList<TokenInfo> Tokens);
