namespace Actors.Tallying.Reports;

/// <summary>Finds what would go wrong at the door. It is a pure function.</summary>
public static class ReadinessCheck
{
    /// <summary>Returns the findings, with those about tickets first.</summary>
    public static IReadOnlyList<ReadinessFinding> Run(
        AdmissionForecast forecast,
        IReadOnlyList<ReaderFacts> readers,
        Language language
    ) =>
        [
            .. new TicketReadiness(forecast, language).Check(),
            .. forecast.Rules.Zones.SelectMany(zone => new ZoneReadiness(forecast, zone, language).Check()),
            // A reader with several zones would be reported in each of them.
            .. forecast
                .Rules.Zones.SelectMany(zone => new ReaderReadiness(forecast, zone, readers, language).Check())
                .DistinctBy(finding => finding.Message),
        ];
}
