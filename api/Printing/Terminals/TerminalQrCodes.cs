namespace Actors.Api.Printing;

/// <summary>Finds the terminal for a scanned QR token, and exchanges QR tokens for longer-lived claims.</summary>
internal sealed class TerminalQrCodes(
    IGrainFactory grains,
    GuessLimiter limiter,
    TerminalNames names,
    PublicUrlProvider address,
    TimeProvider time,
    IOptions<PrintingOptions> options
)
{
    private const string PrintPagePathPrefix = "/print#qr=";
    private const int ClaimLength = 32;
    private const int ClaimLifetimeSeconds = 600;

    public string GetPrefix(HttpRequest request) =>
        options.Value.QrTokenPrefix ?? address.GetBaseUrl(request) + PrintPagePathPrefix;

    /// <summary>
    /// Finds the terminal for a QR token or claim, and calls <paramref name="respond"/>. An unknown QR token counts
    /// towards the caller's rate limit.
    /// </summary>
    /// <param name="respond">
    /// Creates the HTTP response. Its arguments are the terminal's ID and the QR token without its prefix.
    /// </param>
    public async Task<IResult> FindTerminalAndRespondAsync(
        HttpContext http,
        string text,
        Func<string, string, Task<IResult>> respond
    )
    {
        var token = ParseToken(text);
        // Wrong QR tokens have their own rate limit. Users often scan an expired QR code, and that must not use up
        // their PIN attempts. A guessed QR token gives access to no file, so the limit can suit a whole campus.
        var requester = limiter.GetRequester(http, PrintGuesses.QrTokens).ForSharedNetwork();
        // Check the rate limit and look up the terminal concurrently, to reduce the delay before printing.
        var blocked = limiter.GetRetryAfterAsync(PrintGuesses.QrTokens, requester, http.RequestAborted).AsTask();
        var found = token is null ? Task.FromResult<string?>(null) : grains.GetQrTokenGrain(token).FindTerminalAsync();
        await Task.WhenAll(blocked, found);
        var terminal = await found;

        // A claim is too long to guess, so it works even from a blocked address.
        var isValidClaim = terminal is not null && token!.Length == ClaimLength;
        if (!isValidClaim && await blocked is { } wait)
        {
            return http.CreateTooManyAttemptsResult(wait);
        }

        if (terminal is null)
        {
            await limiter.RecordFailureAsync(PrintGuesses.QrTokens, requester, http.RequestAborted);
            throw CreateUnknownTokenException();
        }

        return await respond(terminal, token!);
    }

    public Task<IResult> ExchangeForClaimAsync(HttpContext http, string text) =>
        FindTerminalAndRespondAsync(http, text, async (terminal, token) =>
        {
            var claim = RandomNumberGenerator.GetHexString(ClaimLength);
            var isClaimed = await Retry.ExecuteAsync(
                _ =>
                    grains
                        .GetTerminalGrain(terminal)
                        .ExchangeQrTokenForClaimAsync(token, claim, TimeSpan.FromSeconds(ClaimLifetimeSeconds)),
                PrintService.RetryTimeout,
                time,
                http.RequestAborted
            );
            if (!isClaimed)
            {
                throw CreateUnknownTokenException();
            }

            var name = await names.FindAsync(terminal, http.RequestAborted);
            return Results.Ok(new TerminalClaim(claim, name, ClaimLifetimeSeconds, await ReadPrinterAsync(terminal)));
        });

    /// <summary>Describes the printer at the terminal of a QR token or claim, without using up either.</summary>
    public Task<IResult> DescribePrinterAsync(HttpContext http, string text) =>
        FindTerminalAndRespondAsync(http, text, async (terminal, _) => Results.Ok(await ReadPrinterAsync(terminal)));

    private static ProblemException CreateUnknownTokenException() =>
        ProblemException.ForField("qrToken", PrintProblems.UnknownQrToken.Title, PrintProblems.UnknownQrToken);

    private async Task<TerminalPrinter> ReadPrinterAsync(string terminal)
    {
        var info = await grains.GetTerminalGrain(terminal).GetAsync();
        return new(info.PrinterAbilities, info.Printer?.GetOngoingProblem(), info.GetOfflineSince());
    }

    /// <summary>Extracts the QR token from the scanned text. Returns null if it is not well formed.</summary>
    private string? ParseToken(string text)
    {
        // Accept any host in the scanned URL, because the terminal and the user's phone may use different host names.
        var token =
            options.Value.QrTokenPrefix is { Length: > 0 } prefix && text.StartsWith(prefix, StringComparison.Ordinal)
                ? text[prefix.Length..]
                : text.Split(PrintPagePathPrefix, 2)[^1];
        token = TypedCode.Normalize(token);
        var hasValidLength = token.Length == options.Value.QrTokenLength || token.Length == ClaimLength;
        return hasValidLength && token.All(char.IsAsciiLetterOrDigit) ? token : null;
    }
}
