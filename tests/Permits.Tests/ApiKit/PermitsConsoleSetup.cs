namespace Actors.ApiKit;

/// <summary>Prepares the console tests for this module's pages.</summary>
internal sealed class PermitsConsoleSetup : ConsoleSetup
{
    public override async Task AddSamplesAsync(ConsoleHost host, IDictionary<string, string> values)
    {
        var dossier = new SampleDossier().WithDates(new DateOnly(2026, 1, 1), ends: null);
        await host.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
        var permit = new
        {
            lastName = SampleName,
            birthDate = "1990-12-10",
            starts = "2026-01-01",
            ends = "2099-01-01",
        };
        values["{dossierId}"] = (await host.PostAsync("/api/permits", permit))["id"]!.ToString();
    }
}
