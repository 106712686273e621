using System.Text.Json.Serialization;

namespace Actors.Api.Permits;

/// <summary>Whether a permit is valid, for everybody who knows its number and its holder's birth date (seed 002).</summary>
internal static class CheckEndpoint
{
    public const string Path = "/api/v1/apt_validity_check";
    private const int LeastDigits = 6;

    public static void MapCheck(this IEndpointRouteBuilder app) =>
        app.MapGet(Path + "/{ds_id}/{date}", CheckAsync)
            .WithName("checkPermit")
            .WithSummary(
                "Whether a permit is valid today. Always 200; 429 after too many wrong numbers or birth dates, since \"invalid\" would then be said of valid ones."
            )
            .Produces<CheckAnswer>()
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
            ds_id.Length < LeastDigits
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
            return Results.Ok(CheckAnswer.Invalid);
        }

        // numbers of dossiers follow each other, and of birth dates there are few
        var asker = limiter.AskerOf(http, GuessKind.Permits);
        var guess = await limiter.JudgeAsync(
            GuessKind.Permits,
            asker,
            about: number.ToString(CultureInfo.InvariantCulture),
            async () =>
                await permits.FindAsync(number, http.RequestAborted) is { } found && found.BirthDate == birthDate
                    ? found
                    : null,
            static permit => permit is null,
            http.RequestAborted
        );
        if (guess.Wait is { } wait)
        {
            return http.TooManyAttempts(wait);
        }

        var now = time.GetUtcNow();
        var isValid = guess.Value?.HoldsOn(calendar.DayOf(now)) == true;
        await permits.AddLookupAsync(new PermitLookup(now, number, isValid, asker.Key), http.RequestAborted);
        instruments.Checks.Count(isValid ? "Valid" : "Invalid");
        return Results.Ok(isValid ? CheckAnswer.Of(guess.Value!) : CheckAnswer.Invalid);
    }
}

/// <summary>The seed's answer to a check.</summary>
/// <param name="Status"><c>valid</c> or <c>invalid</c>.</param>
/// <param name="Data">The permit when it is valid, else nothing.</param>
internal sealed record CheckAnswer(
    [property: JsonPropertyName("status")] string Status,
    [property: JsonPropertyName("data")] IReadOnlyList<CheckedPermit> Data
)
{
    public static readonly CheckAnswer Invalid = new("invalid", []);

    public static CheckAnswer Of(Permit permit) =>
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

/// <summary>A permit as the seed tells it.</summary>
/// <param name="Type"><c>autorisation</c>, or <c>introduction</c>, which has no days.</param>
/// <param name="Siret">The employer's number.</param>
/// <param name="FirstName">The holder's first name, masked.</param>
/// <param name="LastName">The holder's name, masked.</param>
/// <param name="HasExpired">Always false: what is over is not valid.</param>
/// <param name="Starts">The first day.</param>
/// <param name="Ends">The last day.</param>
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

/// <summary>A field of the form.</summary>
internal sealed record CheckedField(
    [property: JsonPropertyName("value")] string Value,
    [property: JsonPropertyName("type_de_champ")] CheckedLabel Type
);

/// <summary>A field's name.</summary>
internal sealed record CheckedLabel([property: JsonPropertyName("libelle")] string Label);
