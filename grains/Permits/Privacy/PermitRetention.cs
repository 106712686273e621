using Actors.Privacy;

namespace Actors.Permits;

/// <summary>The retention rules for permits. <see cref="PermitCleanUp"/> applies them.</summary>
public static class PermitRetention
{
    public static RetentionRule DecidedDossiers { get; } =
        new(
            "decided-dossiers",
            Translatable("Decided dossiers"),
            Translatable(
                "A dossier is deleted with its alerts. The period starts at the decision or, if later, when its permit ends."
            ),
            TimeSpan.FromDays(365)
        )
        {
            Minimum = TimeSpan.FromDays(30),
        };

    public static RetentionRule OpenDossiers { get; } =
        new(
            "open-dossiers",
            Translatable("Undecided dossiers"),
            Translatable("A dossier is deleted with its alerts. The period starts when the dossier last changed."),
            TimeSpan.FromDays(730)
        )
        {
            Minimum = TimeSpan.FromDays(30),
        };

    public static RetentionRule Lookups { get; } =
        new(
            "permit-checks",
            Translatable("Log of permit checks"),
            Translatable(
                "The dossier number and the IP address of a public check are deleted. The period starts at the check."
            ),
            TimeSpan.FromDays(90)
        )
        {
            Setting = "Permits:KeepLookups",
        };

    public static RetentionRule Runs { get; } =
        new(
            "permit-runs",
            Translatable("History of permit schedules"),
            Translatable(
                "The record of a run is deleted with its error message. The period starts when the run begins."
            ),
            TimeSpan.FromDays(365)
        );
}
