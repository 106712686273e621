namespace Actors.Permits.Tests.StaffConsole;

/// <summary>Tests the card of the morning email. It has its own host, because it names every instructor.</summary>
public sealed class InstructorMailCardTests(ConsoleHost host) : IClassFixture<ConsoleHost>
{
    private const string PagePath = "/console/permits/options";
    private const string SetUp = "Set up the morning email";
    private const string Domains = "Email domains of your staff";

    [Fact]
    public async Task Town_SetsItsDomain_AndTheCardNamesTheRecipients()
    {
        var dossier = new SampleDossier().WithState("received", PermitSample.Noon).WithInstructors("ann@town.example");
        await host.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
        await using var page = await host.OpenPageAsync(PagePath);
        await using var colleague = await host.OpenPageAsync(PagePath);
        await colleague.ClickAsync(SetUp);

        await page.ClickAsync(SetUp);
        await page.SetCheckboxAsync("Email instructors their alerts");
        await page.SubmitAsync();
        page.ShouldShow("No one gets the email.");
        page.ShouldShow("is not emailed: ann@town.example.");

        // The colleague's form still has the email switched off.
        await colleague.FillAsync(Domains, "example");
        await colleague.SubmitExpectingErrorAsync("Enter one domain on each line");
        await colleague.FillAsync(Domains, "@town.example");
        await colleague.SubmitAsync();
        colleague.ShouldShow("1 instructor gets the email: ann@town.example.");

        await host.PutAsync($"/api/dossiers/{dossier.Key}", dossier.WithState("refused", PermitSample.Noon).Json);
        await page.RefreshUntilAsync(() => page.ShowsText("because no instructor has an alert to handle"));
    }
}
