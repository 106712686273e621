namespace Actors.Api.Printing;

/// <summary>Rate-limits PIN guesses, both per client and globally.</summary>
/// <remarks>
/// The global limit exists because PINs are short and an attacker may have many IP addresses. Once it is reached,
/// untrusted clients must send the owner's surname with each PIN, unless <see cref="PinExemptions"/> applies.
/// </remarks>
internal sealed class PinLimiter(GuessLimiter limiter, AttemptCounter counter, IOptions<PrintingOptions> options)
{
    /// <summary>Identifies the client to rate-limit: a terminal, another API token or an IP address.</summary>
    public async Task<(GuessKind Kind, Requester Asker)> GetRateLimitKeyAsync(HttpContext http, IGrainFactory grains)
    {
        if (TerminalNames.GetTerminalId(http.User) is { } terminal)
        {
            var state = await grains.GetTerminalGrain(terminal).GetAsync();
            return GetTerminalRateLimitKey(terminal, state.UnlockId);
        }

        var client = limiter.GetRequester(http, PrintGuesses.Pins);
        if (client.IsTrusted)
        {
            return (PrintGuesses.Pins, Requester.Trusted);
        }

        return (PrintGuesses.Pins, client with { MaxFailedAttempts = options.Value.PinMisses });
    }

    /// <param name="unlockId">The terminal's <see cref="TerminalInfo.UnlockId"/>.</param>
    public (GuessKind Kind, Requester Asker) GetTerminalRateLimitKey(string terminal, Guid? unlockId = null) =>
        (
            PrintGuesses.TerminalPins,
            new Requester("terminal " + terminal, options.Value.TerminalPinMisses) { ResetId = unlockId }
        );

    /// <summary>Returns for how long a terminal refuses every PIN, or null if it is not locked.</summary>
    public Task<TimeSpan?> GetLockDurationAsync(TerminalInfo terminal, CancellationToken cancellationToken) =>
        GetLockDurationAsync(GetTerminalRateLimitKey(terminal.Id, terminal.UnlockId).Asker, cancellationToken);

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
        if (guess.RetryAfter is { } wait && isTerminal)
        {
            return guess with
            {
                RetryAfter = await GetLockDurationAsync(limitedClient.Asker, cancellationToken) ?? wait,
            };
        }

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

    private async Task<TimeSpan?> GetLockDurationAsync(Requester terminal, CancellationToken cancellationToken)
    {
        var kind = PrintGuesses.TerminalPins.Name;
        var own = await counter.GetCountAsync(kind, terminal.CounterKey, cancellationToken);
        if (own.EstimatedCount < 1)
        {
            return null;
        }

        // A terminal is locked while it is over its own limit, or has a wrong PIN while all together are over theirs.
        var all = await counter.GetCountAsync(kind, requesterKey: null, cancellationToken);
        TimeSpan[] globalConditions = [GetWait(own, 1), GetWait(all, options.Value.TotalTerminalPinMisses)];
        TimeSpan[] locks = [GetWait(own, terminal.MaxFailedAttempts), globalConditions.Min()];
        return locks.Max() > TimeSpan.Zero ? locks.Max() : null;

        static TimeSpan GetWait(AttemptTally count, int limit) =>
            count.EstimatedCount >= limit ? GuessLimiter.GetRetryAfter(count, limit) : TimeSpan.Zero;
    }
}
