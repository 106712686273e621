namespace Actors.Api.Printing;

/// <summary>The text of terminals' QR codes, the terminal that a code leads to, and the claims for which codes are exchanged.</summary>
internal sealed class TerminalCodes(
    IGrainFactory grains,
    GuessLimiter limiter,
    TerminalNames names,
    PublicAddress address,
    TimeProvider time,
    IOptions<PrintingOptions> options
)
{
    private const string PageLink = "/print#qr=";
    private const int ClaimLength = 32;
    private const int ClaimSeconds = 600;

    public string PrefixOf(HttpRequest request) => options.Value.QrTokenPrefix ?? address.Of(request) + PageLink;

    /// <summary>Finds the terminal of a code or a claim; an unknown one counts as a wrong guess.</summary>
    /// <param name="answer">Answers for the terminal's id and the token without its prefix.</param>
    public async Task<IResult> WithTerminalAsync(
        HttpContext http,
        string text,
        Func<string, string, Task<IResult>> answer
    )
    {
        var token = TokenOf(text);
        // a code that has left the screen is the commonest failed attempt of those who mean well: it does not count as a guess of a pin
        var asker = limiter.AskerOf(http, GuessKind.QrTokens);
        // asked together: a terminal waits for both
        var blocked = limiter.WaitAsync(GuessKind.QrTokens, asker, http.RequestAborted).AsTask();
        var found = token is null ? Task.FromResult<string?>(null) : grains.GetQrTokenGrain(token).FindAsync();
        await Task.WhenAll(blocked, found);
        if (await blocked is { } wait)
        {
            return http.TooManyAttempts(wait);
        }

        if (await found is not { } terminal)
        {
            await limiter.CountAsync(GuessKind.QrTokens, asker, http.RequestAborted);
            return PrintProblems.UnknownQr.ToResult();
        }

        return await answer(terminal, token!);
    }

    public Task<IResult> ClaimAsync(HttpContext http, string text) =>
        WithTerminalAsync(http, text, async (terminal, token) =>
        {
            var claim = RandomNumberGenerator.GetHexString(ClaimLength);
            var isClaimed = await Retry.UntilAnsweredAsync(
                _ => grains.GetTerminalGrain(terminal).ClaimAsync(token, claim, TimeSpan.FromSeconds(ClaimSeconds)),
                PrintService.Patience,
                time,
                http.RequestAborted
            );
            return isClaimed
                ? Results.Ok(
                    new TerminalClaim(claim, await names.FindAsync(terminal, http.RequestAborted), ClaimSeconds)
                )
                : PrintProblems.UnknownQr.ToResult();
        });

    /// <summary>The symbols without a prefix; null for what is no token.</summary>
    private string? TokenOf(string text)
    {
        // any host: the terminal may know this server by another name than the phone does
        var token =
            options.Value.QrTokenPrefix is { Length: > 0 } prefix && text.StartsWith(prefix, StringComparison.Ordinal)
                ? text[prefix.Length..]
                : text.Split(PageLink, 2)[^1];
        return
            (token.Length == options.Value.QrTokenLength || token.Length == ClaimLength)
            && token.All(char.IsAsciiLetterOrDigit)
            ? token
            : null;
    }
}

/// <summary>A code to exchange for a claim.</summary>
/// <param name="QrToken">What the terminal shows, with its prefix or without.</param>
public sealed record NewTerminalClaim([property: Required, StringLength(2_000)] string QrToken);

/// <summary>The right to send one job to a terminal; others may print there meanwhile.</summary>
/// <param name="Claim">To be sent as <c>qr_token</c>.</param>
/// <param name="Terminal">The terminal's name, or null.</param>
/// <param name="ExpiresIn">For how many seconds it is good.</param>
public sealed record TerminalClaim(string Claim, string? Terminal, int ExpiresIn);
