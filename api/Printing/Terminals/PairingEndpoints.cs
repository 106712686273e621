using System.Buffers.Text;

namespace Actors.Api.Printing;

/// <summary>
/// The routes that pair a kiosk, so that staff do not have to type an API token into it. The kiosk shows a pairing
/// code, and staff confirm that code. The kiosk then retrieves its API token with a secret that only it knows.
/// </summary>
internal static class PairingEndpoints
{
    private const int MaxCodeGenerationAttempts = 8;
    private const int CodeLength = 8;
    private const int SecretBytes = 32;
    private const int MaxIdLength = 64;

    /// <summary>
    /// The alphabet for pairing codes. It omits easily confused characters, such as 0, O, 1, I and L.
    /// </summary>
    private const string CodeSymbols = "23456789ABCDEFGHJKMNPQRSTVWXYZ";

    /// <summary>Long enough to walk from the terminal to a staff computer, and too short to guess the code.</summary>
    private static readonly TimeSpan s_codeLifetime = TimeSpan.FromMinutes(10);

    public static void MapPairings(this IEndpointRouteBuilder api)
    {
        api.MapPost("/pairings", StartPairingAsync).ExcludeFromDescription();
        api.MapGet("/pairings/{id}", PollPairingAsync).ExcludeFromDescription();
        api.MapPost("/terminals/pair", ConfirmAsync)
            .WithName("confirmPairing")
            .WithAuditAction(PrintAudit.CreateTerminal)
            .WithSummary("Registers a kiosk as a terminal, given the pairing code on its screen.")
            .WithDescription("The terminal is created a few seconds later, when the kiosk fetches its API token.")
            .RequireScope(PrintScopes.TerminalService)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> StartPairingAsync(HttpContext http, IGrainFactory grains, TimeProvider time)
    {
        // Each request activates a grain. To rate limit them per client, count every request as a failed attempt.
        if (await http.CountFailedAttemptAsync(PrintGuesses.PairingCodes) is { } wait)
        {
            return http.CreateTooManyAttemptsResult(wait);
        }

        var secret = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(SecretBytes));
        var until = time.GetUtcNow() + s_codeLifetime;
        for (var attempt = 0; attempt < MaxCodeGenerationAttempts; attempt++)
        {
            var code = RandomNumberGenerator.GetString(CodeSymbols, CodeLength);
            if (await grains.GetPairingGrain(code).ReserveCodeAsync(Hash(secret), until))
            {
                return Results.Created(
                    $"/api/print/pairings/{code}{secret}",
                    new StartedPairing(code + secret, $"{code[..4]}-{code[4..]}", until)
                );
            }
        }

        return Problem.Busy.ToResult();
    }

    private static async Task<IResult> PollPairingAsync(IGrainFactory grains, TokenService tokens, string id)
    {
        if (id.Length is <= CodeLength or > MaxIdLength || !IsWellFormedCode(id[..CodeLength]))
        {
            return PrintProblems.UnknownPairing.ToResult();
        }

        switch (await grains.GetPairingGrain(id[..CodeLength]).PollAndConsumeAsync(Hash(id[CodeLength..])))
        {
            case { IsKnown: false }:
                return PrintProblems.UnknownPairing.ToResult(
                    Translatable("This pairing code is no longer valid. Request a new one.")
                );
            case { Name: { } name } pairing:
                var origin = new TokenOrigin(pairing.ConfirmedBy ?? "kiosk pairing", pairing.TokenExpiresAt)
                {
                    Notice = TerminalService.AddedNotice,
                };
                var (token, secret) = await tokens.CreateAsync(
                    name,
                    [PrintScopes.QrTaskGet],
                    origin,
                    CancellationToken.None
                );
                return Results.Ok(new PairingStatusResponse("confirmed", secret, token.Id, token.Name));
            default:
                return Results.Ok(new PairingStatusResponse("waiting", Token: null, Terminal: null, Name: null));
        }
    }

    private static async Task<IResult> ConfirmAsync(
        ConfirmPairingRequest body,
        Caller caller,
        TerminalService terminals
    )
    {
        await terminals.ConfirmPairingAsync(caller, body.Code, body.Name);
        return Results.NoContent();
    }

    public static bool IsWellFormedCode(string text) =>
        text.Length == CodeLength && text.All(symbol => CodeSymbols.Contains(symbol, StringComparison.Ordinal));

    private static string Hash(string secret) => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));
}

/// <summary>A pairing that a kiosk has started.</summary>
/// <param name="Id">The secret id with which the kiosk polls the pairing.</param>
/// <param name="Code">The code for the kiosk to display.</param>
/// <param name="ExpiresAt">The time at which the code expires and the kiosk must request a new one.</param>
public sealed record StartedPairing(string Id, string Code, DateTimeOffset ExpiresAt);

/// <summary>The state of a pairing.</summary>
/// <param name="State">Either waiting or confirmed.</param>
/// <param name="Token">The terminal's API token, which is returned only once. Null while waiting.</param>
/// <param name="Terminal">The terminal's id. Null while waiting.</param>
/// <param name="Name">The terminal's name. Null while waiting.</param>
public sealed record PairingStatusResponse(string State, string? Token, string? Terminal, string? Name);

/// <summary>A request to register a kiosk as a terminal.</summary>
/// <param name="Code">The pairing code on the kiosk's screen.</param>
/// <param name="Name">The name of the new terminal.</param>
public sealed record ConfirmPairingRequest(
    [property: Required, StringLength(50, MinimumLength = 1)] string Code,
    [property: Required, StringLength(TokenService.MaxNameLength, MinimumLength = 1)] string Name
);
