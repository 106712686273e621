using System.IO.Compression;
using static Actors.Tour.TourClient;

namespace Actors.Tour;

/// <summary>Dossiers arrive in the format of work-in-france, and become a permit, an alert and a report.</summary>
internal static class Permits
{
    /// <summary>The default of the setting <c>Permits:API_PREFIX</c>.</summary>
    private const string Prefix = "20190501";

    public static async Task ShowAsync(TourClient tour)
    {
        Chapter("Permits", "Simulated: démarche numérique, whose dossiers the tour uploads. Each dossier is a grain.");
        var lastMonth = TimeProvider.System.GetUtcNow().AddMonths(-1);
        var decidedAt = new DateTimeOffset(lastMonth.Year, lastMonth.Month, 15, 12, 0, 0, TimeSpan.Zero);
        var department = $"tour{tour.RunId}";

        tour.Step("A dossier was accepted last month. Anyone with its number and the date of birth can check it.");
        var accepted = 10L * tour.RunId;
        await tour.AsAdminAsync($"PUT /api/dossiers/7-{accepted}", CreateDossier(accepted, "closed", decidedAt));
        var check = await tour.CallAsync($"GET /api/v1/apt_validity_check/{accepted}/1990-12-10");
        Check("status", check["status"], "valid");

        tour.Step("Another dossier has waited for two months, and raises an alert.");
        var stalled = accepted + 1;
        await tour.AsAdminAsync(
            $"PUT /api/dossiers/7-{stalled}",
            CreateDossier(stalled, "initiated", lastMonth.AddMonths(-1))
        );
        var alerts = await tour.PollAsync($"/api/alerts?group={department}", page => (int)page["total"]! > 0);
        Check("alerts", alerts["total"], 1);
        Check("the alert's dossier", alerts["items"]![0]!["dossierId"], $"7-{stalled}");

        tour.Step("Staff download last month's report.");
        var month = $"{decidedAt.Year}/{decidedAt.Month}";
        var report = await tour.DownloadAsAdminAsync($"/api/{Prefix}/monthly-reports/{month}/{department}/download");
        using var workbook = new ZipArchive(new MemoryStream(report));
        Check("it is an Excel workbook", workbook.GetEntry("xl/workbook.xml") is not null, true);

        object CreateDossier(long number, string state, DateTimeOffset since)
        {
            var time = since.ToUnixTimeMilliseconds();
            return new
            {
                ds_key = $"7-{number}",
                metadata = new
                {
                    state,
                    procedure_id = 7,
                    group = new
                    {
                        id = department,
                        label = "Tour",
                        type = "autorisation",
                    },
                    created_at = time,
                    initiated_at = time,
                    updated_at = time,
                    processed_at = state is "closed" ? time : (long?)null,
                },
                ds_data = new
                {
                    id = number,
                    champs = new[]
                    {
                        Field("Prénom", "Ada"),
                        Field("Nom", "Lovelace"),
                        Field("Date de naissance", "1990-12-10"),
                    },
                    champs_private = new[]
                    {
                        Field("Date de début APT", $"{since:yyyy-MM-dd}"),
                        Field("Date de fin APT", $"{since.AddYears(1):yyyy-MM-dd}"),
                    },
                },
            };
        }
    }

    private static object Field(string label, string value) => new { value, type_de_champ = new { libelle = label } };
}
