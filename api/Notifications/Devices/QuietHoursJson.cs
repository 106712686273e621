namespace Actors.Api.Notifications;

/// <summary>A daily period in which only urgent notifications are delivered. It can span midnight.</summary>
/// <param name="From">The inclusive start time, such as <c>22:00</c>.</param>
/// <param name="To">The exclusive end time, such as <c>07:00</c>.</param>
/// <param name="TimeZone">An IANA time zone name, such as <c>Europe/Paris</c>.</param>
public sealed record QuietHoursJson(
    [property:
        StringLength(5, MinimumLength = 5),
        RegularExpression(QuietHoursJson.TimePattern, ErrorMessage = QuietHoursJson.TimePatternError)
    ]
        string From,
    [property:
        StringLength(5, MinimumLength = 5),
        RegularExpression(QuietHoursJson.TimePattern, ErrorMessage = QuietHoursJson.TimePatternError)
    ]
        string To,
    [property: StringLength(64)] string TimeZone
) : IValidatableObject
{
    private const string TimePattern = "(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)";
    private const string TimePatternError = "{0} must be a time of day, such as 22:00.";

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (!TimeZones.TryFind(TimeZone, out _))
        {
            yield return Translatable("timeZone must be a name such as Europe/Paris.")
                .ToValidationResult(nameof(TimeZone));
        }

        if (From == "00:00" && To == "24:00")
        {
            yield return Translatable("Quiet hours cannot last the whole day.").ToValidationResult(nameof(To));
        }
    }

    internal static QuietHoursJson? Create(QuietHours? quiet) =>
        quiet is null ? null : new(FormatTime(quiet.From), FormatTime(quiet.To), quiet.TimeZone);

    internal QuietHours ToQuietHours() => new(ParseMinutes(From), ParseMinutes(To), TimeZone);

    private static string FormatTime(int minute) =>
        new TimeOnly(minute / 60, minute % 60).ToString("HH:mm", CultureInfo.InvariantCulture);

    private static int ParseMinutes(string text) =>
        text == "24:00" ? 0 : (int)TimeOnly.Parse(text, CultureInfo.InvariantCulture).ToTimeSpan().TotalMinutes;
}
