namespace Actors.Api.Permits;

/// <summary>
/// The public validity check: an anonymous endpoint that checks a permit by its dossier number and its holder's birth
/// date. It is compatible with work-in-france.
/// </summary>
internal static class ValidityCheckEndpoint
{
    public const string Path = "/api/v1/apt_validity_check";

    /// <summary>Marks a number in any spelling. Other text stays malformed, as in work-in-france.</summary>
    private const string ReferencePrefix = "ref-";

    public static void MapValidityCheck(this IEndpointRouteBuilder app) =>
        app.MapGet(Path + "/{ds_id}/{date}", CheckAsync)
            .AsForeignProtocol()
            .WithName("checkPermit")
            .WithSummary(
                "Checks whether a permit is valid today, given its dossier number (`ds_id`) and the holder's birth "
                    + "date or the check code (`date`). Returns 200 whether or not it is valid, or 429 after too "
                    + "many failed lookups. A dossier's permit that starts later is `valid`, with `has_not_begun`."
            )
            .Produces<PermitCheckResponse>()
            .ProducesProblem(StatusCodes.Status429TooManyRequests);

    private static async Task<IResult> CheckAsync(
        HttpContext http,
        PermitStore permits,
        PublicDetails details,
        GuessLimiter limiter,
        PermitRegister register,
        PermitConfirmations confirmations,
        WorkCalendar calendar,
        PermitInstruments instruments,
        TimeProvider time,
        string ds_id,
        string date
    )
    {
        if (
            ParseIdentifier(TypedCode.Normalize(ds_id)) is not { } typed
            || PermitSecret.Parse(TypedCode.Normalize(date)) is not { } secret
        )
        {
            return Results.Ok(PermitCheckResponse.Invalid);
        }

        var now = time.GetUtcNow();
        var today = calendar.GetLocalDate(now);
        var numberInKey = await permits.FindByDossierKeyAsync(typed, http.RequestAborted);

        // Rate limit failed lookups to prevent guessing. Guessing would be easy, because dossier numbers are sequential
        // and there are few possible birth dates.
        var client = limiter.GetRequester(http, PermitGuesses.Permits);
        var guess = await limiter.EvaluateAsync(
            PermitGuesses.Permits,
            client,
            typed.GuessTarget,
            async () => await FindAsync(permits, typed, numberInKey, secret, today, http.RequestAborted),
            static permit => permit is null,
            http.RequestAborted
        );
        if (guess.RetryAfter is { } wait)
        {
            // The caller is rate limited. Return 429 instead of "invalid", because the permit may be valid.
            return http.CreateTooManyAttemptsResult(wait);
        }

        var isValid = guess.Value?.IsValidOn(today) == true;
        var lookup = new PermitLookup(
            now,
            guess.Value?.Number ?? numberInKey ?? typed.Number ?? 0,
            isValid,
            client.Key
        );
        await permits.AddLookupAsync(lookup, today, http.RequestAborted);
        instruments.ValidityCheckCounter.Increment(isValid ? "Valid" : "Invalid");
        var answer = PermitCheckResponse.Invalid;
        if (guess.Value is { } found && (isValid || found.IsUpcomingOn(today)))
        {
            var fields = found.Fields.AddRange(await details.ListAsync(found.Key, http.RequestAborted));
            answer = Describe(found with { Fields = fields }, typed.Number, today);
        }

        var confirmation = guess.Value is { } opened ? await ConfirmAsync(opened) : await ConfirmMissingAsync();
        return Results.Ok(
            answer with
            {
                MayBeOutdated = confirmation is { IsOverdue: true },
                DataUntil = confirmation?.AsOf,
            }
        );

        async Task<Confirmation?> ConfirmAsync(Permit matched) =>
            !ManualPermits.IsKey(matched.Key)
            && await register.FindAsync(matched.Key, http.RequestAborted) is { } stored
                ? await confirmations.FindAsync(stored, http.RequestAborted)
                : null;

        async Task<Confirmation?> ConfirmMissingAsync()
        {
            var missing = secret.IsCode
                ? null
                : await confirmations.FindForMissingAsync(lookup.Number, http.RequestAborted);

            // An entered permit that has ended is no longer among those of the check, but its verdict is certain.
            return missing is { IsOverdue: true } && await register.IsEnteredAsync(typed, secret, http.RequestAborted)
                ? null
                : missing;
        }
    }

    /// <remarks>The sheet of a merged permit is answered with the number that is printed on it.</remarks>
    private static PermitCheckResponse Describe(Permit permit, long? asked, DateOnly today)
    {
        var number = permit.Merged.FirstOrDefault(merged => merged.Number == asked)?.Number ?? permit.Number;
        return PermitCheckResponse.From(permit with { Number = number }, today);
    }

    private static TypedPermitNumber? ParseIdentifier(string text)
    {
        if (text.StartsWith(ReferencePrefix, StringComparison.Ordinal))
        {
            return TypedPermitNumber.Parse(text[ReferencePrefix.Length..]);
        }

        var isLongEnough = text.Count(char.IsAsciiDigit) >= TypedPermitNumber.MinDigits;
        return isLongEnough && text[0] != '-' && TypedPermitNumber.Parse(text) is { Number: not null } typed
            ? typed
            : null;
    }

    private static async Task<Permit?> FindAsync(
        PermitStore permits,
        TypedPermitNumber typed,
        long? numberInKey,
        PermitSecret secret,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        var numbered = typed.Number is { } given ? await ChooseAsync(given) : null;
        if (numbered?.Covers(today) == true)
        {
            return numbered;
        }

        // A number can also be a reference, such as 000042, or a dossier's key.
        var byReference = await permits.ListNumbersAsync(typed.Key, today, cancellationToken);
        var candidates = numberInKey is { } inKey ? byReference.Add(inKey) : byReference;
        var matches = await Task.WhenAll(candidates.Select(ChooseAsync));
        return matches
            .Prepend(numbered)
            .OfType<Permit>()
            .MaxBy(permit => (permit.IsValidOn(today), permit.IsUpcomingOn(today)));

        async Task<Permit?> ChooseAsync(long candidate) =>
            PermitRules.Choose(await permits.ListAsync(candidate, cancellationToken), secret, today);
    }
}
