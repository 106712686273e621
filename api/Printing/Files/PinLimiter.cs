namespace Actors.Api.Printing;

/// <summary>Rate-limits PIN guesses, both per client and globally.</summary>
/// <remarks>
/// The global limit exists because PINs are short and an attacker may have many IP addresses. Once it is reached,
/// untrusted clients must send the owner's surname with each PIN, unless <see cref="PinExemptions"/> applies.
/// </remarks>
internal sealed class PinLimiter(GuessLimiter limiter, AttemptCounter counter, IOptions<PrintingOptions> options)
{
    /// <summary>Identifies the client to rate-limit: a terminal, another API token or an IP address.</summary>
    public (GuessKind Kind, Requester Asker) GetRateLimitKey(HttpContext http)
    {
        if (TerminalNames.GetTerminalId(http.User) is { } terminal)
        {
            return GetTerminalRateLimitKey(terminal);
        }

        var client = limiter.GetRequester(http, PrintGuesses.Pins);
        if (client.IsTrusted)
        {
            return (PrintGuesses.Pins, Requester.Trusted);
        }

        return (PrintGuesses.Pins, client with { MaxFailedAttempts = options.Value.PinMisses });
    }

    public (GuessKind Kind, Requester Asker) GetTerminalRateLimitKey(string terminal) =>
        (PrintGuesses.TerminalPins, new Requester("terminal " + terminal, options.Value.TerminalPinMisses));

    /// <summary>
    /// Runs a PIN lookup unless the client is rate-limited. A failed lookup counts towards the limits.
    /// </summary>
    /// <param name="surname">The surname sent with the PIN, or null.</param>
    /// <param name="attempt">
    /// Looks up the PIN. Its argument is the surname that the file's owner must have, or null if none is required.
    /// </param>
    public async Task<GuessResult<T>> RunRateLimitedLookupAsync<T>(
        (GuessKind Kind, Requester Asker) limitedClient,
        string? surname,
        Func<string?, Task<T>> attempt,
        Func<T, bool> isFailedAttempt,
        CancellationToken cancellationToken
    )
    {
        var (kind, requester) = limitedClient;
        if (requester.IsTrusted)
        {
            return new(RetryAfter: null, await attempt(null));
        }

        var isTerminal = kind == PrintGuesses.TerminalPins;
        var globalLimit = isTerminal ? options.Value.TotalTerminalPinMisses : options.Value.TotalPinMisses;
        var globalFailures = await counter.GetCountAsync(kind.Name, requesterKey: null, cancellationToken);
        var isGlobalLimitReached = globalFailures.EstimatedCount >= globalLimit;
        if (isGlobalLimitReached && isTerminal)
        {
            // Terminals cannot send a surname, so block each terminal after a single wrong PIN instead.
            requester = requester with { MaxFailedAttempts = 1 };
        }
        else if (isGlobalLimitReached && string.IsNullOrWhiteSpace(surname))
        {
            return new(GuessLimiter.GetRetryAfter(globalFailures, globalLimit), default, PrintProblems.SurnameNeeded);
        }

        var requiredSurname = isGlobalLimitReached && !isTerminal ? MemberRules.Normalize(surname!) : null;
        var guess = await limiter.EvaluateAsync(
            kind,
            requester,
            target: null,
            () => attempt(requiredSurname),
            isFailedAttempt,
            cancellationToken
        );
        if (guess.RetryAfter is not null || !isFailedAttempt(guess.Value!))
        {
            return guess;
        }

        await counter.AddAsync(kind.Name, requesterKey: null, cancellationToken);
        // Do not reveal whether the PIN or the surname was wrong.
        return requiredSurname is null
            ? guess
            : new(GuessLimiter.GetRetryAfter(globalFailures, globalLimit), default, PrintProblems.SurnameNeeded);
    }
}
