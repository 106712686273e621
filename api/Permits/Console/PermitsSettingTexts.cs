using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Permits;

/// <summary>The labels and explanations of the settings for permits.</summary>
internal static class PermitsSettingTexts
{
    private static readonly LocalizableText s_dossierSource = Translatable(
        "Used to sign in to the source of dossiers."
    );

    public static IReadOnlyList<SettingTopic> Topics { get; } =
    [
        new(
            Translatable("Permits"),
            Translatable("Dossiers, alerts and reports."),
            [
                new(
                    "Permits:MaxInitiatedDays",
                    Translatable("Alert when a dossier waits longer than"),
                    Translatable("The time until its review starts."),
                    Unit: SettingUnit.Days
                ),
                new(
                    "Permits:MaxReceivedDays",
                    Translatable("Alert when a review takes longer than"),
                    Unit: SettingUnit.Days
                ),
                new(
                    "Permits:WorkingDays",
                    Translatable("Count only working days"),
                    Translatable("Applies to the two alert periods above.")
                ),
                new(
                    "Permits:Holidays",
                    Translatable("Extra non-working days"),
                    Translatable("Weekends and French public holidays are already included.")
                ),
                new(
                    "Permits:StaffDomains",
                    Translatable("Email domains of your staff"),
                    Translatable("Subdomains are included. A dossier’s own instructors count as staff in any domain.")
                ),
                new(
                    "Permits:SystemSenders",
                    Translatable("Automatic senders to ignore"),
                    Translatable("Their messages count as neither your staff’s nor the applicant’s.")
                ),
                new("Permits:MONTHLY_REPORT_EMAIL_RECIPIENT", Translatable("Recipients of the monthly reports")),
                new(
                    "Permits:DASHBOARD_EMAIL_RECIPIENT",
                    Translatable("Recipients of the weekly figures"),
                    Translatable("Without any, the recipients of the monthly reports get them.")
                ),
                new(
                    "Permits:VALIDITY_CHECK_ENABLE",
                    Translatable("Fetch dossiers automatically"),
                    Translatable("Changed dossiers are copied from the source on a schedule.")
                ),
                new(
                    "Permits:DS_API",
                    Translatable("Source of dossiers"),
                    Translatable("A Kinto store. It replaces the source under Permits › Source and fields.")
                ),
                new("Permits:DS_API_LOGIN", Translatable("User name"), s_dossierSource),
                new("Permits:DS_API_PASSWORD", Translatable("Password"), s_dossierSource),
                new("Permits:VALIDITY_CHECK_CRON", Translatable("When to fetch dossiers"), Unit: SettingUnit.Schedule),
                new(
                    "Permits:VALIDITY_CHECK_CLEANER_CRON",
                    Translatable("When to remove expired permits from the public check"),
                    Translatable("Their dossiers are kept."),
                    Unit: SettingUnit.Schedule
                ),
                new(
                    "Permits:ALERT_CRON",
                    Translatable("When to check all dossiers for alerts"),
                    Unit: SettingUnit.Schedule
                ),
                new("Permits:ALERT_EMAIL_CRON", Translatable("When to email alerts"), Unit: SettingUnit.Schedule),
                new(
                    "Permits:MONTHLY_REPORT_CRON",
                    Translatable("When to email the monthly reports"),
                    Unit: SettingUnit.Schedule
                ),
                new(
                    "Permits:DASHBOARD_CRON",
                    Translatable("When to email the weekly figures"),
                    Translatable("They cover the seven days before."),
                    Unit: SettingUnit.Schedule
                ),
                new(
                    "Permits:KeepLookups",
                    Translatable("Keep records of permit checks for"),
                    SettingExplanations.Retention
                ),
                new("Permits:API_PREFIX", Translatable("Path of the work-in-france API"), SettingExplanations.ApiPath),
            ]
        ),
    ];
}
