namespace Actors.Api.Printing;

/// <summary>
/// Lets a network use the PINs that it registered, although strangers have used up the limits of
/// <see cref="PinLimiter"/>.
/// </summary>
/// <remarks>
/// Asking for an exemption is itself a guess, and one network can have registered every file. Failures are therefore
/// limited here too, separately for each surname, so that the limit on guesses that can find any one file stays low.
/// </remarks>
internal sealed class PinExemptions(
    GuessLimiter limiter,
    StorageUsageStore usage,
    IGrainFactory grains,
    LimitsOptions limits,
    IOptions<PrintingOptions> options
)
{
    /// <summary>Returns whether a request that <see cref="PinLimiter"/> has refused may use all these PINs.</summary>
    /// <param name="refusal">The <see cref="GuessResult{T}.Problem"/> of that refusal.</param>
    public async Task<bool> AreExemptAsync(
        HttpContext http,
        ImmutableArray<string> pins,
        string? surname,
        Problem? refusal
    )
    {
        if (TerminalNames.GetTerminalId(http.User) is not null)
        {
            return false;
        }

        var site = ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress);
        var network = new Requester(site, limits.Misses, $"{http.Connection.RemoteIpAddress}").ForSharedNetwork();
        var owner = string.IsNullOrWhiteSpace(surname) ? null : MemberRules.Normalize(surname);

        // Without a surname, only the global limit is lifted. A network over its own limit has had its guesses.
        if (owner is not null || refusal == PrintProblems.SurnameNeeded)
        {
            var asker = network.WithSubjectLimit(MemberRules.GetGuessKey(owner ?? ""), options.Value.PinMisses);
            if (await GuessAsync(PrintGuesses.OwnPins, asker, file => MemberRules.MatchesSurname(file, owner)))
            {
                return true;
            }
        }

        // print-api's clients upload without a surname. A file is empty only briefly, so a guess has few to find.
        return await GuessAsync(PrintGuesses.EmptyPins, network, file => !file.IsUploaded);

        async Task<bool> GuessAsync(GuessKind kind, Requester asker, Func<PrintFileInfo, bool> isEligible)
        {
            var guess = await limiter.EvaluateAsync(
                kind,
                asker,
                target: null,
                () => AreAllFromAsync(site, pins, isEligible, http.RequestAborted),
                static areFound => !areFound,
                http.RequestAborted
            );
            return guess.Value;
        }
    }

    private async Task<bool> AreAllFromAsync(
        string site,
        ImmutableArray<string> pins,
        Func<PrintFileInfo, bool> isEligible,
        CancellationToken cancellationToken
    )
    {
        foreach (var pin in pins)
        {
            if (
                !PinSyntax.IsWellFormed(pin)
                || await grains.GetPrintFileGrain(pin).GetAsync() is not { } file
                || !isEligible(file)
                || !await usage.IsChargedToAsync(file.Id, site, cancellationToken)
            )
            {
                return false;
            }
        }

        return true;
    }
}
