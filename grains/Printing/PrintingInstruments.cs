using System.Diagnostics.Metrics;

namespace Actors.Printing;

/// <summary>What printing measures.</summary>
internal sealed class PrintingInstruments(IMeterFactory meters)
{
    public const string MeterName = "Actors.Printing";

    public Counter<long> Uploads { get; } =
        meters
            .Create(MeterName)
            .CreateCounterAtZero("actors.printing.uploads", "Files that were uploaded and accepted.");

    public Counter<long> Sheets { get; } =
        meters.Create(MeterName).CreateCounterAtZero("actors.printing.sheets", "Sheets that were counted as printed.");

    public Counter<long> Jobs { get; } =
        meters
            .Create(MeterName)
            .CreateCounterAtZero(
                "actors.printing.jobs",
                "Jobs of terminals that reached a state.",
                Enum.GetNames<PrintState>()
            );
}
