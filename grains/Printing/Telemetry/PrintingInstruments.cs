using System.Diagnostics.Metrics;

namespace Actors.Printing;

/// <summary>The metrics for printing.</summary>
public sealed class PrintingInstruments(IMeterFactory meters)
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
                "State transitions of print jobs, by new state.",
                Enum.GetNames<PrintState>()
            );
}
