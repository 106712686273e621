namespace Actors.Permits;

/// <summary>The rules for the values of a permit, which the console, the API and imports share.</summary>
public static class PermitRequestRules
{
    /// <summary>A date that is further ahead is allowed, but is often a typing mistake.</summary>
    public const int UsualYearsAhead = 5;

    internal const int MaxYear = 2999;

    private const int SiretLength = 14;

    /// <summary>The page of the public check refuses earlier birth dates.</summary>
    private const int MinYear = 1900;

    public static LocalizableText NumberRule { get; } =
        Translatable("A permit number has 6 to 15 digits. Leave it empty to have one assigned.");

    /// <summary>Returns the first error with the name of its field, or null if the request is valid.</summary>
    public static (string Field, LocalizableText Text)? FindError(this PermitRequest request, DateOnly today)
    {
        var entry = request.ToEntry();
        (string Field, string? Text)[] texts =
        [
            ("firstName", entry.FirstName),
            ("lastName", entry.LastName),
            ("purpose", entry.Purpose),
            ("reference", entry.Reference),
            .. (entry.Details?.Items ?? []).Select(item => ("details", (string?)item.Value)),
        ];
        if (Array.Find(texts, item => item.Text is [_, ..] && !TextRules.IsValidName(item.Text)).Field is { } name)
        {
            return (name, Translatable("Use plain text of at most {max} characters.", TextRules.MaxNameLength));
        }

        return entry switch
        {
            _ when request.Number is < ManualPermits.MinNumber or > ManualPermits.MaxNumber => ("number", NumberRule),
            { LastName: "" } => ("lastName", Translatable("The last name is missing.")),
            _ when entry.BirthDate?.Year < MinYear || entry.BirthDate > today => (
                "birthDate",
                Translatable("The date of birth is invalid or in the future. Leave it empty if the holder has none.")
            ),
            _ when FindError(entry.GetTerm()) is { } error => error,
            { Locale: { } locale } when Languages.Find(locale)?.Code != locale => (
                "locale",
                Translatable("Choose one of these languages: {codes}.", string.Join(", ", Languages.All))
            ),
            { Email: { } email } when !IsValidEmail(email) => ("email", Translatable("Enter a valid email address.")),
            { Siret: { } siret } when siret.Length != SiretLength || !siret.All(char.IsAsciiDigit) => (
                "siret",
                Translatable("A SIRET number has 14 digits.")
            ),
            _ => null,
        };
    }

    public static (string Field, LocalizableText Text)? FindError(this PermitTerm term) =>
        term switch
        {
            { Starts.Year: < MinYear or > MaxYear } => (
                "starts",
                Translatable("The first day of the permit is missing or invalid.")
            ),
            { Ends.Year: < MinYear or > MaxYear } when term.Ends != PermitTerm.NoEnd => (
                "ends",
                Translatable(
                    "The last day of the permit is missing or invalid. If it has no end, give it a kind without an end."
                )
            ),
            _ when term.Ends < term.Starts => ("ends", Translatable("The permit ends before it starts.")),
            _ => null,
        };

    public static bool IsValidEmail(string text) => TextRules.IsValidName(text) && MailAddresses.IsValid(text);

    /// <summary>Returns a warning if the last day is unusually far ahead, unless it is already stored.</summary>
    /// <param name="usual">The last day that the permit's kind proposes, which needs no warning either.</param>
    public static LocalizableText? FindEndWarning(
        DateOnly? ends,
        DateOnly? stored,
        DateOnly today,
        DateOnly? usual = null
    ) =>
        PermitTerm.HideNoEnd(ends) is { } day
        && day != stored
        && day != usual
        && day.Year > today.Year + UsualYearsAhead
            ? Translatable("This permit does not end until {year}. Check the year.", $"{day.Year}")
            : null;

    public static PermitEntry ToEntry(this PermitRequest request) =>
        new(
            JoinWords(request.FirstName) ?? "",
            JoinWords(request.LastName) ?? "",
            request.BirthDate,
            request.Starts.GetValueOrDefault(),
            request.Ends.GetValueOrDefault(),
            JoinWords(request.Purpose),
            JoinWords(TypedCode.Normalize(request.Siret ?? ""), separator: ""),
            JoinWords(request.Reference)
        )
        {
            Details = PermitDetails.From(request.Details?.Select(ToDetailValue) ?? []),
            Kind = JoinWords(request.Kind),
            Email = JoinWords(request.Email),
            Locale = Languages.Find(request.Locale)?.Code ?? JoinWords(request.Locale),
        };

    /// <summary>Parses a number that the public check accepts. Returns null for any other text.</summary>
    public static long? ParseNumber(string text) =>
        long.TryParse(
            JoinWords(TypedCode.Normalize(text ?? ""), separator: ""),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var number
        ) && number is >= ManualPermits.MinNumber and <= ManualPermits.MaxNumber
            ? number
            : null;

    private static PermitDetailValue ToDetailValue(KeyValuePair<string, string> pair) =>
        new(pair.Key, JoinWords(pair.Value) ?? "");

    private static string? JoinWords(string? text, string separator = " ") =>
        string.IsNullOrWhiteSpace(text)
            ? null
            : string.Join(separator, text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
