using System.Buffers.Text;

namespace Actors.Api.Printing;

/// <summary>
/// How a kiosk comes by its token without anybody typing one there: it shows a code, the staff confirm that code, and the
/// kiosk, which alone knows the secret that belongs to it, is given the token.
/// </summary>
internal static class PairingEndpoints
{
    private const int MaxDraws = 8;
    private const int CodeLength = 8;
    private const int SecretBytes = 32;
    private const int MaxId = 64;

    /// <summary>Without letters that are read as digits.</summary>
    private const string CodeSymbols = "23456789ABCDEFGHJKMNPQRSTVWXYZ";

    public static void MapPairings(this IEndpointRouteBuilder api)
    {
        api.MapPost("/pairings", OpenAsync)
            .WithName("openPairing")
            .WithSummary("A code for a kiosk to show, and the secret by which it asks what became of it.")
            .Produces<OpenedPairing>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        api.MapGet("/pairings/{id}", ClaimAsync)
            .WithName("claimPairing")
            .WithSummary("Whether the staff confirmed the code; then the terminal's token, once.")
            .Produces<PairingBody>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        api.MapPost("/terminals/pair", ConfirmAsync)
            .WithName("confirmPairing")
            .WithSummary("Makes the kiosk that shows this code a terminal.")
            .RequireScope(Scopes.PrintTerminalService)
            .Produces<ConfirmedPairing>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesValidationProblem();
    }

    private static async Task<IResult> OpenAsync(
        HttpContext http,
        IGrainFactory grains,
        TimeProvider time,
        IOptions<PrintingOptions> options
    )
    {
        // each code is a grain for a while: who asks for many is refused
        if (await http.CountFailedAttemptAsync(GuessKind.Pairings) is { } wait)
        {
            return http.TooManyAttempts(wait);
        }

        var secret = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(SecretBytes));
        var until = time.GetUtcNow() + options.Value.PairingTime;
        for (var draw = 0; draw < MaxDraws; draw++)
        {
            var code = RandomNumberGenerator.GetString(CodeSymbols, CodeLength);
            if (await grains.GetPairingGrain(code).OpenAsync(Hash(secret), until))
            {
                return Results.Created(
                    $"/api/print/pairings/{code}{secret}",
                    new OpenedPairing(code + secret, $"{code[..4]}-{code[4..]}", until)
                );
            }
        }

        return Problem.Unavailable.ToResult();
    }

    private static async Task<IResult> ClaimAsync(IGrainFactory grains, TokenService tokens, string id)
    {
        if (id.Length is <= CodeLength or > MaxId || !IsCode(id[..CodeLength]))
        {
            return PrintProblems.UnknownPairing.ToResult();
        }

        switch (await grains.GetPairingGrain(id[..CodeLength]).ClaimAsync(Hash(id[CodeLength..])))
        {
            case { IsKnown: false }:
                return PrintProblems.UnknownPairing.ToResult("This code is not good any more: ask for a new one.");
            case { Name: { } name } pairing:
                var origin = new TokenOrigin(pairing.ConfirmedBy ?? "kiosk pairing", pairing.TokenExpiresAt);
                var (token, secret) = await tokens.CreateAsync(
                    name,
                    [Scopes.PrintQrTaskGet],
                    origin,
                    CancellationToken.None
                );
                return Results.Ok(new PairingBody("confirmed", secret, token.Id, token.Name));
            default:
                return Results.Ok(new PairingBody("waiting", Token: null, Terminal: null, Name: null));
        }
    }

    private static async Task<IResult> ConfirmAsync(ConfirmPairing body, Caller caller, PrintService print) =>
        Results.Accepted(value: new ConfirmedPairing(await print.ConfirmPairingAsync(caller, body.Code, body.Name)));

    public static bool IsCode(string text) =>
        text.Length == CodeLength && text.All(symbol => CodeSymbols.Contains(symbol, StringComparison.Ordinal));

    private static string Hash(string secret) => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));
}

/// <summary>A code for a kiosk.</summary>
/// <param name="Id">The kiosk's secret.</param>
/// <param name="Code">What it shows.</param>
/// <param name="ExpiresAt">When it asks for another one.</param>
public sealed record OpenedPairing(string Id, string Code, DateTimeOffset ExpiresAt);

/// <summary>What became of a code.</summary>
/// <param name="State">waiting or confirmed.</param>
/// <param name="Token">The terminal's token, shown this once; null while it waits.</param>
public sealed record PairingBody(string State, string? Token, string? Terminal, string? Name);

/// <summary>A kiosk to make a terminal.</summary>
/// <param name="Code">The code on its screen.</param>
public sealed record ConfirmPairing(
    [property: Required, StringLength(50, MinimumLength = 1)] string Code,
    [property: Required, StringLength(TokenService.MaxNameLength, MinimumLength = 1)] string Name
);

/// <summary>A kiosk that was confirmed; it takes its token by itself.</summary>
public sealed record ConfirmedPairing(string Name);
