namespace Actors.Printing;

/// <summary>Generates the QR tokens that a terminal displays, and reserves and frees them in the cluster.</summary>
internal sealed class QrTokenIssuer(IGrainFactory grains, IOptions<PrintingOptions> options, TimeProvider time)
{
    private const int MaxGenerationAttempts = 16;

    /// <summary>
    /// Expired QR tokens are normally freed by a timer. Once the terminal holds this many QR tokens, the expired ones
    /// are freed immediately.
    /// </summary>
    private const int CleanupThreshold = 50;

    public TimeSpan DisplayDuration => TimeSpan.FromSeconds(options.Value.QrTokenTtl);

    private TimeSpan GracePeriod => TimeSpan.FromSeconds(options.Value.QrTokenDelay);

    /// <summary>
    /// Returns the state with a new QR token to display. The previous QR token stays valid for another
    /// <c>Print:QR_TOKEN_DELAY</c> seconds.
    /// </summary>
    public async Task<TerminalState> WithNextAsync(string terminalId, TerminalState terminal)
    {
        var before =
            terminal.Tokens.Length >= CleanupThreshold ? await ReleaseExpiredAsync(terminalId, terminal) : terminal;
        var now = time.GetUtcNow();
        var shownUntil = now + DisplayDuration;
        var validUntil = shownUntil + GracePeriod;
        var text =
            before.Spare is { } spare && spare.GoodUntil >= validUntil
                ? spare.Text
                : await ReserveAsync(terminalId, terminal, validUntil);

        var graceEnd = now + GracePeriod;
        var kept = before.Tokens.Select(token =>
            !token.IsClaim && token.GoodUntil > graceEnd ? token with { ShownUntil = now, GoodUntil = graceEnd } : token
        );
        if (before.Spare is { } unused && unused.Text != text)
        {
            kept = kept.Prepend(unused.Invalidate());
        }

        return before with
        {
            Tokens = [.. kept, new StoredQrToken(text, shownUntil, validUntil)],
            Spare = null,
        };
    }

    /// <summary>Reserves the QR token that will follow the one on the screen.</summary>
    public async Task<StoredQrToken> ReserveSpareAsync(string terminalId, TerminalState terminal)
    {
        // The reservation must cover three periods: the wait while the current QR token is displayed, the new token's
        // own time on the screen, and its grace period.
        var until = time.GetUtcNow() + DisplayDuration + DisplayDuration + GracePeriod;
        return new StoredQrToken(await ReserveAsync(terminalId, terminal, until), until, until);
    }

    /// <summary>Frees the expired QR tokens for reuse, and returns the state without them.</summary>
    public async Task<TerminalState> ReleaseExpiredAsync(string terminalId, TerminalState terminal)
    {
        var now = time.GetUtcNow();
        var expired = terminal.Tokens.RemoveAll(token => token.GoodUntil > now);
        await Task.WhenAll(expired.Select(token => grains.GetQrTokenGrain(token.Text).ReleaseAsync(terminalId)));
        return terminal with { Tokens = terminal.Tokens.RemoveAll(expired.Contains) };
    }

    /// <summary>Generates a random QR token and reserves it for this terminal, retrying on a collision.</summary>
    private async Task<string> ReserveAsync(string terminalId, TerminalState terminal, DateTimeOffset until)
    {
        for (var attempt = 0; attempt < MaxGenerationAttempts; attempt++)
        {
            var text = RandomNumberGenerator.GetString(options.Value.QrTokenSymbols, options.Value.QrTokenLength);
            if (
                terminal.Spare?.Text != text
                && terminal.Tokens.All(token => token.Text != text)
                && await grains.GetQrTokenGrain(text).ReserveAsync(terminalId, until)
            )
            {
                return text;
            }
        }

        throw new InvalidOperationException(
            $"No free QR token was found in {MaxGenerationAttempts} attempts. Increase Print:QR_TOKEN_LENGTH."
        );
    }
}
