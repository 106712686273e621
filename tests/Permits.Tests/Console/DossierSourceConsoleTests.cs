namespace Actors.Permits.Tests.StaffConsole;

/// <summary>Tests the dossier source's page. It has its own host, because the mapping affects every dossier.</summary>
public sealed class DossierSourceConsoleTests(ConsoleHost host) : IClassFixture<ConsoleHost>
{
    private const string PagePath = "/console/permits/source";
    private const string TokenField = "API token of the procedure";

    [Fact]
    public async Task Administrator_ConnectsAnotherProcedureAndChoosesItsFields_ItsPermitsCanBeChecked()
    {
        await using var source = await DemarcheDouble.StartAsync();
        var dossier = new DemarcheDossier();
        source.Put(dossier);
        await using var page = await host.OpenPageAsync(PagePath);
        await page.FillAsync("Address of the site", $"{source.Address}admin/procedures");
        await page.FillAsync("Procedure number", "1");
        await page.FillAsync(TokenField, "wrong");
        await page.SubmitExpectingErrorAsync("rejected the API token");
        await page.FillAsync(TokenField, DemarcheDouble.Token);
        await page.SubmitExpectingErrorAsync("no procedure with this number");
        await page.FillAsync("Procedure number", $"{DemarcheDouble.ProcedureNumber}");
        await page.FillAsync("Date of birth", "Anniversaire");
        await page.SubmitExpectingErrorAsync("Choose the field that holds the birth date");

        await page.ClickAsync("Test and list the fields");
        page.ShouldShow("Connected to “Market stalls”.");
        Assert.Equal("0 / 1", page.GetDefinitionValue("Date of birth"));
        await page.SelectAsync("Date of birth", "Date de naissance (applicant’s identity)");
        await page.SelectAsync("Last day of the permit", "Fin de la concession (private annotation)");
        Assert.False(page.ShowsText("Permits may last more than 12 months"));
        Assert.False(page.FindField("Email applicants about missing or reversed dates").HasAttribute("checked"));
        await page.SelectAsync("Public field 1", "Emplacement");
        await page.SubmitAsync();

        await host.AdminClient.GetUntilAsync("/api/schedules", schedules =>
            schedules.ToJsonString().Contains("\"done\":1", StringComparison.Ordinal)
            && !schedules.ToJsonString().Contains("\"running\":true", StringComparison.Ordinal)
        );
        var check = await host.GetAsync($"/api/v1/apt_validity_check/{dossier.Number}/1986-12-09");
        Assert.Equal("valid", (string?)check["status"]);
        Assert.Equal("Place du marché", (string?)check["data"]![0]!["champs"]![0]!["value"]);

        // Links and emails follow the procedure.
        Assert.Equal(
            $"{source.Address}procedures/{DemarcheDouble.ProcedureNumber}/dossiers/{dossier.Number}",
            (string?)(await host.GetAsync($"/api/dossiers/{dossier.Key}"))["url"]
        );
        var mail = await host.AdminClient.GetStringAsync(
            new Uri("/api/mails/alert-100/preview.txt?language=en", UriKind.Relative),
            TestContext.Current.CancellationToken
        );
        Assert.StartsWith("Subject: Error in your permit no.", mail, StringComparison.Ordinal);

        await page.FillAsync("Procedure number", "1");
        page.ShouldShow($"The permits of procedure {DemarcheDouble.ProcedureNumber} can then no longer be confirmed");
        await page.FillAsync("Procedure number", "");
        await page.SubmitExpectingErrorAsync("or select “Disconnect the source”");
        await page.FillAsync("Procedure number", $"{DemarcheDouble.ProcedureNumber}");

        // The saved token is not shown, and is not sent to another address.
        Assert.True(string.IsNullOrEmpty(page.FindField(TokenField).GetAttribute("value")));
        await page.FillAsync("Address of the site", "https://elsewhere.example");
        await page.SubmitExpectingErrorAsync("Enter the API token for this address.");
        await page.FillAsync("Address of the site", "http://elsewhere.example");
        await page.SubmitExpectingErrorAsync("Enter an HTTPS address");

        // The mapping also applies to dossiers that are sent through the API.
        var sent = new SampleDossier();
        sent.Json["ds_data"]!["individual"] = new JsonObject { ["date_naissance"] = "1970-03-04" };
        await host.PutAsync($"/api/dossiers/{sent.Key}", sent.Json);
        Assert.Equal("1970-03-04", (string?)(await host.GetAsync($"/api/dossiers/{sent.Key}"))["record"]!["birthDate"]);

        // Another source deletes nothing until an administrator confirms it.
        await using var next = await DemarcheDouble.StartAsync();
        await page.FillAsync("Address of the site", $"{next.Address}");
        await page.FillAsync(TokenField, DemarcheDouble.Token);
        await page.SubmitAsync();
        await page.RefreshUntilAsync(() => page.ShowsText("Delete these dossiers"));
        page.ShouldShow("1 dossier comes from an earlier source");
        await page.ClickAndConfirmAsync("Delete these dossiers", "Delete 1 dossier from Actors");
        page.ShouldShow("1 dossier was deleted.");
        Assert.False(page.ShowsText("no longer refreshed"));
    }
}
