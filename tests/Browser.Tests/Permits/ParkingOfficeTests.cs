using System.Text.RegularExpressions;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Permits;

/// <summary>The work of an office with 300 residents' parking permits, and of its warden.</summary>
public sealed partial class ParkingOfficeTests
{
    private const string DateFormat = "dd/MM/yyyy";

    /// <summary>The day on which the sample files were current.</summary>
    private static readonly DateOnly s_fileDate = new(2027, 1, 1);

    [Fact]
    public async Task Clerk_ImportsRenewsAndWithdraws_AndSheetsAndTheWardenGetTheRightAnswers()
    {
        await using var office = await PermitOfficeFixture.OpenAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(office.Api.BaseAddress, "/console/permits");
        await using var resident = await Phone.CreateAsync();
        await resident.OpenAsync("en-GB", cameras: 0);

        await ImportRegisterAsync(desk, office.Today);
        await ChooseAudiencesAsync(desk);
        var sheet = await OpenPermitAsync(desk, "tv48cnh", "Grace Okafor");
        await RenewExpiringAsync(desk);
        await ExpectCheckAsync(resident, sheet, "valid");
        await Expect(resident.Page.Locator("#answer")).ToContainTextAsync("Zone");
        await Expect(resident.Page.Locator("#answer")).Not.ToContainTextAsync("TV48");
        await resident.Page.AssertAccessibleAndResponsiveAsync("parking-check");

        await ImportAsync(desk, "renewal-before.csv", office.Today);
        var expiredSheet = await OpenPermitAsync(desk, "RP-0400", "Iris Lamb");
        await ExpectCheckAsync(resident, expiredSheet, "invalid");
        await ImportAsync(desk, "renewal-after.csv", office.Today);
        await ExpectCheckAsync(resident, expiredSheet, "valid");

        Assert.Equal(sheet, await OpenPermitAsync(desk, "TV 48 CNH", "Grace Okafor"));
        await Expect(desk.MainContent.Locator(".facts")).Not.ToContainTextAsync("Last day");
        await desk.Page.AssertAccessibleAndResponsiveAsync("parking-permit", savesWholePage: true);
        await desk.ClickAsync("More actions");
        await desk.ClickAsync("Withdraw the permit");
        await desk.SubmitDialogAsync();
        await ExpectCheckAsync(resident, sheet, "invalid");

        await PatrolAsync(office);
    }

    private static async Task ImportRegisterAsync(ConsoleBrowser desk, DateOnly today)
    {
        await ChooseFileAsync(desk, "parking-permits.csv", today);
        await Expect(desk.MainContent).ToContainTextAsync("will be left out: Address, Vehicle registration, Zone.");
        await Expect(desk.MainContent.GetByText("Your own numbers are kept")).ToHaveCountAsync(1);
        await Expect(desk.Field("E – Zone")).Not.ToContainTextAsync("SIRET");
        await desk.Page.AssertAccessibleAndResponsiveAsync("parking-import", savesWholePage: true);
        foreach (var column in (string[])["C – Address", "D – Vehicle registration", "E – Zone"])
        {
            await desk.Field($"Keep {column}").CheckAsync();
            await Expect(desk.Field(column)).ToHaveValueAsync("(detail)");
        }

        await desk.ClickAsync("Import");
        await desk.ClickAsync("Choose what wardens see");
        await Expect(desk.MainContent.Locator("li", new() { HasText = "Only the office" })).ToHaveCountAsync(3);
        await desk.ClickAsync("All permits");
        await Expect(desk.MainContent).ToContainTextAsync("of 300");
        await Expect(desk.MainContent.Locator(".tabs a"))
            .ToHaveTextAsync(["All permits", "Overview", "Reports", "Options"]);

        await desk.ClickAsync("New permit");
        await Expect(desk.Field("Vehicle registration")).ToBeVisibleAsync();
        await Expect(desk.Dialog).Not.ToContainTextAsync("SIRET");
        await desk.ClickAsync("Cancel");
    }

    private static async Task ChooseAudiencesAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("Options");
        await ChooseAsync("Vehicle registration", "The office and wardens");
        await ChooseAsync("Zone", "Anyone who checks the permit");
        await desk.Page.AssertAccessibleAndResponsiveAsync("parking-options");

        async Task ChooseAsync(string detail, string audience)
        {
            await desk.ClickAsync("Edit", desk.MainContent.Locator("li", new() { HasText = detail }));
            await desk.Field("Who sees it").SelectOptionAsync(audience);
            await desk.SubmitDialogAsync();
        }
    }

    private static async Task RenewExpiringAsync(ConsoleBrowser desk)
    {
        await desk.ClickMenuAsync("Home");
        await Expect(desk.MainContent).ToContainTextAsync("13 permits expire soon");
        await desk.ClickAsync("View the permits");
        await Expect(desk.Row()).ToHaveCountAsync(13);
        await desk.Page.AssertAccessibleAndResponsiveAsync("parking-expiring");
        await desk.ClickAsync("Set up reminders");
        await desk.Field("Remind holders by email").CheckAsync();
        await Expect(desk.Dialog).ToContainTextAsync("holders will be emailed");
        await desk.Page.AssertAccessibleAndResponsiveAsync("parking-reminders");
        await desk.ClickAsync("Cancel");
        await desk.Field("Select all rows on this page").CheckAsync();
        await desk.ClickAsync("Renew");
        await Expect(desk.Dialog).ToContainTextAsync("Renew 13 permits");
        await desk.Page.AssertAccessibleAndResponsiveAsync("parking-renew");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row()).ToHaveCountAsync(0);
    }

    private static async Task PatrolAsync(PermitOfficeFixture office)
    {
        var key = await office.CreateTokenAsync("permits.lookup");
        await using var warden = await ConsoleBrowser.OpenAsync(office.Api.BaseAddress, "/console", key);
        await warden.Page.SetViewportSizeAsync(360, 740);
        await warden.ClickAsync("Permits");

        await LookUpAsync("nd51opd", "Finn Doyle");
        await Expect(warden.MainContent.Locator("h2")).ToHaveTextAsync("Valid");
        await Expect(warden.DetailValue("Zone")).ToBeInViewportAsync();
        await Expect(warden.MainContent).Not.ToContainTextAsync("Mill Lane");
        await warden.Page.AssertAccessibleAndResponsiveAsync("parking-warden-valid");
        await LookUpAsync("TV48 CNH", "Withdrawn");
        await warden.Page.AssertAccessibleAndResponsiveAsync("parking-warden-withdrawn");
        await LookUpAsync("ND51", "No permit found");
        await LookUpAsync("75 Mill Lane", "No permit found for “75 Mill Lane”");
        await Expect(warden.MainContent).ToContainTextAsync("Only these were searched: Permit number / ");
        await LookUpAsync("B", "Many permits have this value");
        Assert.Equal(
            403,
            await warden.Page.EvaluateAsync<int>("fetch('/api/permits.xlsx').then(answer => answer.status)")
        );
        using var admin = office.Api.CreateClient();
        var audit = JsonNode.Parse(
            await admin.GetStringAsync("/api/audit".ToUri(), TestContext.Current.CancellationToken)
        )!;
        var lookups = audit["items"]!
            .AsArray()
            .Where(item => $"{item!["what"]}".Contains("LookUpPermit", StringComparison.Ordinal));
        Assert.Equal(2, lookups.Count(item => $"{item!["about"]}" is [_, ..] about && about.All(char.IsAsciiDigit)));

        async Task LookUpAsync(string text, string expected)
        {
            var search = warden.MainContent.GetByRole(AriaRole.Searchbox);
            await search.FillAsync(text);
            await search.PressAsync("Enter");
            await Expect(warden.MainContent).ToContainTextAsync(expected);
        }
    }

    /// <summary>Opens the only permit that a search finds, and returns the link in the QR code of its sheet.</summary>
    private static async Task<string> OpenPermitAsync(ConsoleBrowser desk, string search, string holder)
    {
        await desk.Page.GotoAsync("/console/permits");
        await desk.MainContent.GetByRole(AriaRole.Searchbox).FillAsync(search);
        await Expect(desk.Row()).ToHaveCountAsync(1);
        await desk.Row(holder).GetByRole(AriaRole.Link).ClickAsync();
        return (await desk.MainContent.GetByText("Open the public check").GetAttributeAsync("href"))!;
    }

    private static async Task ExpectCheckAsync(Phone phone, string link, string kind)
    {
        // Links differ only in their fragment, which alone would not load the page again.
        await phone.Page.GotoAsync("about:blank");
        await phone.Page.GotoAsync(link);
        await Expect(phone.Page.Locator("#answer")).ToHaveAttributeAsync("data-kind", kind);
    }

    private static async Task ImportAsync(ConsoleBrowser desk, string name, DateOnly today)
    {
        await ChooseFileAsync(desk, name, today);
        await desk.ClickAsync("Import");
        await Expect(desk.MainContent).ToContainTextAsync("The import is finished.");
    }

    /// <summary>Moves the file's dates, so that the same permits expire whenever the test runs.</summary>
    private static async Task ChooseFileAsync(ConsoleBrowser desk, string name, DateOnly today)
    {
        var path = Repository.PathOf($"tests/samples/permits/{name}");
        var text = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
        await desk.Page.GotoAsync("/console/permits/import");
        await desk.ChooseFileAsync(name, Encoding.UTF8.GetBytes(DateRegex().Replace(text, Move)));

        string Move(Match date) =>
            DateOnly
                .ParseExact(date.Value, DateFormat, CultureInfo.InvariantCulture)
                .AddDays(today.DayNumber - s_fileDate.DayNumber)
                .ToString(DateFormat, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"\d\d/\d\d/\d{4}", RegexOptions.NonBacktracking)]
    private static partial Regex DateRegex();
}
