namespace Actors.Permits.Tests.Rules;

/// <summary>Creates the alert rules, calendars and dossiers that permit tests use.</summary>
internal static class AlertRuleSamples
{
    public static WorkCalendar CreateCalendar(Action<PermitOptions>? configure = null) =>
        new(CreateOptions(configure), new OptionsWrapper<PublicOptions>(new()));

    public static AlertRules CreateAlertRules(Action<PermitOptions>? configure = null) =>
        new(CreateCalendar(configure), CreateOptions(configure));

    public static Dossier CreateDossier(DossierState state) =>
        new()
        {
            Key = "123-456789",
            Group = new DossierGroup("75", "Paris"),
            State = state,
        };

    /// <summary>Parses a local time in Paris.</summary>
    public static DateTimeOffset ParseParisTime(string time)
    {
        var local = DateTime.Parse(time, System.Globalization.CultureInfo.InvariantCulture);
        return new DateTimeOffset(local, TimeZones.Find("Europe/Paris").GetUtcOffset(local));
    }

    private static IOptions<PermitOptions> CreateOptions(Action<PermitOptions>? configure)
    {
        var options = new PermitOptions();
        configure?.Invoke(options);
        return Microsoft.Extensions.Options.Options.Create(options);
    }
}
