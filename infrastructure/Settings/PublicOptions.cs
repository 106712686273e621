namespace Actors.Settings;

/// <summary>The organisation's public URL, time zone, language and privacy notice.</summary>
public sealed class PublicOptions : ISettings
{
    private const string InitialTimeZone = "Europe/Paris";

    public static string Section => "Public";

    /// <summary>
    /// The base URL of all links, including those in emails and QR codes. It overrides the console. Default: none.
    /// </summary>
    [NotSecret]
    public Uri? Url { get; set; }

    /// <summary>
    /// The IANA time zone for calendar dates, schedules, emails and times without an offset. It overrides the
    /// console. Default: none.
    /// </summary>
    [NotSecret]
    public string? TimeZone { get; set; }

    /// <summary>
    /// The language of emails, reports and pages for which no language was requested, such as <c>en</c>. It overrides
    /// the console. Default: none.
    /// </summary>
    /// <remarks>The language in effect is <see cref="Organisations.OrganisationProfile.DefaultLanguage"/>.</remarks>
    [NotSecret]
    public string? Language { get; set; }

    /// <summary>
    /// The URL of the organisation's privacy notice, to which public pages and emails link. Default: none.
    /// </summary>
    [NotSecret]
    public Uri? PrivacyUrl { get; set; }

    /// <summary>The time zone in effect. It can be changed in the console, so do not keep a copy.</summary>
    public TimeZoneInfo Zone =>
        (TimeZone ?? GetEnteredTimeZone()) is { } id && TimeZones.TryFind(id, out var zone)
            ? zone
            : TimeZones.Find(InitialTimeZone);

    /// <summary>Supplied by <see cref="Organisations.OrganisationProvider"/>.</summary>
    internal Func<string?> GetEnteredTimeZone { get; set; } = () => null;

    public IEnumerable<string> Validate()
    {
        if (
            Url is not null
            && (Url.Query.Length > 0 || Url.Fragment.Length > 0 || Url.UserInfo.Length > 0 || Url.AbsolutePath != "/")
        )
        {
            yield return "Public:Url must be a scheme and a host only, such as https://actors.example.org.";
        }

        var timeZone = TimeZone ?? InitialTimeZone;
        if (!TimeZones.TryFind(timeZone, out _))
        {
            yield return $"Public:TimeZone is '{timeZone}', but that time zone was not found on this machine. "
                + "Use an IANA name such as Europe/Paris.";
        }

        if (Language is not null && Languages.Find(Language) is null)
        {
            yield return $"Public:Language is '{Language}', but there is no catalog for that language. "
                + $"Use one of {string.Join(", ", Languages.All)}.";
        }
    }
}
