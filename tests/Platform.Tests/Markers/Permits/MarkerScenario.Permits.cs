namespace Actors.ApiKit;

internal sealed partial class MarkerScenario
{
    private async Task PlantDossiersAsync()
    {
        // A report exists only for a month that has ended.
        var midMonth = new DateTimeOffset(_startedAt.Year, _startedAt.Month, 15, 12, 0, 0, TimeSpan.Zero);
        var decidedAt = midMonth.AddMonths(-2);
        await PlantDossierAsync(Ada, 700_001, decidedAt);
        await PlantDossierAsync(Grace, 700_002, decidedAt);
        await PutAsync("/api/permits/details/plate", new { name = "Plate" });
        await PlantParkingPermitAsync(Ada);
        await PlantParkingPermitAsync(Grace);
        await GetAsync(
            $"{PermitApi.WorkInFrancePrefix}/monthly-reports/{decidedAt.Year}/{decidedAt.Month}/75/download"
        );
    }

    /// <summary>Adds a dossier whose permit is valid, but so long that it causes an alert.</summary>
    private async Task PlantDossierAsync(MarkedPerson person, long number, DateTimeOffset decidedAt)
    {
        var today = DateOnly.FromDateTime(_startedAt.UtcDateTime);
        var dossier = new SampleDossier()
            .WithNumber(number)
            .WithState("closed", decidedAt)
            .WithDates(today.AddMonths(-13), today.AddMonths(1));
        dossier.Json["ds_key"] = $"123-{person.Mark("key")}";
        var data = dossier.Json["ds_data"]!;
        data["email"] = person.MarkEmail("dossieremail", isExported: false);
        data["etablissement"]!["siret"] = person.Mark("siret");
        data["instructeurs"] = new JsonArray(JsonValue.Create(person.MarkEmail("instructor", isExported: false)));
        var form = data["champs"]!.AsArray();
        form[0]!["value"] = person.Mark("workerfirstname");
        form[1]!["value"] = person.Mark("workersurname");
        JsonNode occupation = new JsonObject
        {
            ["value"] = person.Mark("occupation"),
            ["type_de_champ"] = new JsonObject { ["libelle"] = "Emploi occupé" },
        };
        form.Add(occupation);

        await PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
        await PostAsync($"/api/dossiers/{dossier.Key}/certificate", new { campaignId = Concert });
        var handled = new { handled = true, comment = person.Mark("comment") };
        await SendAsync(_admin, HttpMethod.Patch, $"/api/alerts/{dossier.Key}/{(int)AlertCode.TooLong}", handled);
        await SendAsync(_visitor, HttpMethod.Get, $"/api/v1/apt_validity_check/{number}/1990-12-10", body: null);
    }

    private async Task PlantParkingPermitAsync(MarkedPerson person)
    {
        var today = DateOnly.FromDateTime(_startedAt.UtcDateTime);
        var permit = new
        {
            lastName = person.Mark("resident"),
            email = person.MarkEmail("remindedemail"),
            starts = today,
            ends = today.AddMonths(1),
            details = new { plate = person.Mark("plate") },
        };
        await PostAsync("/api/permits", permit);
    }
}
