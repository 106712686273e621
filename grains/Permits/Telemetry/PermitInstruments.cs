using System.Diagnostics.Metrics;

namespace Actors.Permits;

/// <summary>The metrics for permits.</summary>
public sealed class PermitInstruments(IMeterFactory meters)
{
    public const string MeterName = "Actors.Permits";

    public Counter<long> ValidityCheckCounter { get; } =
        meters
            .Create(MeterName)
            .CreateCounterAtZero(
                "actors.permits.checks",
                "Permits that were looked up by number and birth date.",
                "Valid",
                "Invalid"
            );

    public Counter<long> ReceivedDossierCounter { get; } =
        meters
            .Create(MeterName)
            .CreateCounterAtZero(
                "actors.permits.dossiers",
                "Dossiers received from imports, the API or the dossier source.",
                Enum.GetNames<SaveDossierStatus>()
            );
}
