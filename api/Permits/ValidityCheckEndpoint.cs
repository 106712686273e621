namespace Actors.Api.Permits;

/// <summary>
/// The public validity check: an anonymous endpoint that checks a permit by its dossier number and its holder's birth
/// date. It is compatible with work-in-france.
/// </summary>
internal static class ValidityCheckEndpoint
{
    public const string Path = "/api/v1/apt_validity_check";
    private const int MinDossierNumberDigits = 6;

    public static void MapValidityCheck(this IEndpointRouteBuilder app) =>
        app.MapGet(Path + "/{ds_id}/{date}", CheckAsync)
            .AsForeignProtocol()
            .WithName("checkPermit")
            .WithSummary(
                "Checks whether a permit is valid today, given its dossier number (`ds_id`) and the holder's birth "
                    + "date (`date`). Returns 200 whether or not it is valid, or 429 after too many failed lookups."
            )
            .Produces<PermitCheckResponse>()
            .ProducesProblem(StatusCodes.Status429TooManyRequests);

    private static async Task<IResult> CheckAsync(
        HttpContext http,
        PermitStore permits,
        GuessLimiter limiter,
        WorkCalendar calendar,
        PermitInstruments instruments,
        TimeProvider time,
        string ds_id,
        string date
    )
    {
        if (
            ds_id.Length < MinDossierNumberDigits
            || !long.TryParse(ds_id, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || !DateOnly.TryParseExact(
                date,
                "yyyy-MM-dd",
                CultureInfo.InvariantCulture,
                DateTimeStyles.None,
                out var birthDate
            )
        )
        {
            return Results.Ok(PermitCheckResponse.Invalid);
        }

        var now = time.GetUtcNow();
        var today = calendar.GetLocalDate(now);

        // Rate limit failed lookups to prevent guessing. Guessing would be easy, because dossier numbers are sequential
        // and there are few possible birth dates.
        var client = limiter.GetRequester(http, PermitGuesses.Permits);
        var guess = await limiter.EvaluateAsync(
            PermitGuesses.Permits,
            client,
            target: number.ToString(CultureInfo.InvariantCulture),
            async () => PermitRules.Choose(await permits.ListAsync(number, http.RequestAborted), birthDate, today),
            static permit => permit is null,
            http.RequestAborted
        );
        if (guess.RetryAfter is { } wait)
        {
            // The caller is rate limited. Return 429 instead of "invalid", because the permit may be valid.
            return http.CreateTooManyAttemptsResult(wait);
        }

        var isValid = guess.Value?.IsValidOn(today) == true;
        await permits.AddLookupAsync(new PermitLookup(now, number, isValid, client.Key), http.RequestAborted);
        instruments.ValidityCheckCounter.Increment(isValid ? "Valid" : "Invalid");
        return Results.Ok(isValid ? PermitCheckResponse.From(guess.Value!) : PermitCheckResponse.Invalid);
    }
}
