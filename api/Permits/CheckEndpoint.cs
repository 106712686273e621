using System.Text.Json.Serialization;

namespace Actors.Api.Permits;

/// <summary>
/// The anonymous endpoint that checks a permit by its number and its holder's birth date. The contract is that of the
/// legacy back office.
/// </summary>
internal static class CheckEndpoint
{
    public const string Path = "/api/v1/apt_validity_check";
    private const int MinDigits = 6;

    public static void MapCheck(this IEndpointRouteBuilder app) =>
        app.MapGet(Path + "/{ds_id}/{date}", CheckAsync)
            .WithName("checkPermit")
            .WithSummary(
                "Checks whether a permit is valid today. Returns 200 for both valid and invalid permits, "
                    + "or 429 after too many wrong numbers or birth dates."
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
            ds_id.Length < MinDigits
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

        // Rate limit wrong guesses: dossier numbers are sequential, and there are few possible birth dates.
        var client = limiter.GetRequester(http, GuessKind.Permits);
        var guess = await limiter.EvaluateAsync(
            GuessKind.Permits,
            client,
            target: number.ToString(CultureInfo.InvariantCulture),
            async () =>
            {
                var candidate = await permits.FindAsync(number, http.RequestAborted);
                return candidate?.BirthDate == birthDate ? candidate : null;
            },
            static permit => permit is null,
            http.RequestAborted
        );
        if (guess.Wait is { } wait)
        {
            // Do not respond with "invalid", because the permit may be valid.
            return http.TooManyAttempts(wait);
        }

        var now = time.GetUtcNow();
        var isValid = guess.Value?.IsValidOn(calendar.GetDate(now)) == true;
        await permits.AddLookupAsync(new PermitLookup(now, number, isValid, client.Key), http.RequestAborted);
        instruments.Checks.Count(isValid ? "Valid" : "Invalid");
        return Results.Ok(isValid ? PermitCheckResponse.From(guess.Value!) : PermitCheckResponse.Invalid);
    }
}

/// <summary>The response to a validity check, in the legacy format.</summary>
/// <param name="Status"><c>valid</c> or <c>invalid</c>.</param>
/// <param name="Data">The permit if it is valid, otherwise an empty list.</param>
internal sealed record PermitCheckResponse(
    [property: JsonPropertyName("status")] string Status,
    [property: JsonPropertyName("data")] IReadOnlyList<CheckedPermit> Data
)
{
    public static readonly PermitCheckResponse Invalid = new("invalid", []);

    public static PermitCheckResponse From(Permit permit) =>
        new(
            "valid",
            [
                new CheckedPermit(
                    permit.IsIntroduction ? "introduction" : "autorisation",
                    permit.Number,
                    permit.Siret ?? "",
                    permit.FirstName,
                    permit.LastName,
                    $"{permit.BirthDate:yyyy-MM-dd}",
                    HasExpired: false,
                    $"{permit.Starts:yyyy-MM-dd}",
                    $"{permit.Ends:yyyy-MM-dd}",
                    [.. permit.Fields.Select(field => new CheckedField(field.Value, new CheckedLabel(field.Label)))]
                ),
            ]
        );
}

/// <summary>A valid permit, in the legacy format.</summary>
/// <param name="Type"><c>autorisation</c>, or <c>introduction</c> for a permit without validity dates.</param>
/// <param name="Siret">The employer's SIRET (French establishment number), or an empty string.</param>
/// <param name="FirstName">The holder's first name, masked.</param>
/// <param name="LastName">The holder's last name, masked.</param>
/// <param name="HasExpired">Always false, because expired permits are reported as invalid.</param>
/// <param name="Starts">The first valid day as <c>yyyy-MM-dd</c>. Empty for an introduction permit.</param>
/// <param name="Ends">The last valid day as <c>yyyy-MM-dd</c>. Empty for an introduction permit.</param>
internal sealed record CheckedPermit(
    [property: JsonPropertyName("type")] string Type,
    [property: JsonPropertyName("ds_id")] long Number,
    [property: JsonPropertyName("siret")] string Siret,
    [property: JsonPropertyName("prenom")] string FirstName,
    [property: JsonPropertyName("nom")] string LastName,
    [property: JsonPropertyName("date_de_naissance")] string BirthDate,
    [property: JsonPropertyName("has_expired")] bool HasExpired,
    [property: JsonPropertyName("date_de_debut_apt")] string Starts,
    [property: JsonPropertyName("date_de_fin_apt")] string Ends,
    [property: JsonPropertyName("champs")] IReadOnlyList<CheckedField> Fields
);

/// <summary>A field of the application form.</summary>
internal sealed record CheckedField(
    [property: JsonPropertyName("value")] string Value,
    [property: JsonPropertyName("type_de_champ")] CheckedLabel Type
);

/// <summary>The label of a form field.</summary>
internal sealed record CheckedLabel([property: JsonPropertyName("libelle")] string Label);
