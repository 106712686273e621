namespace Actors.Printing.Tests.Api;

/// <summary>Tests that a terminal receives only page selections in canonical form.</summary>
[Collection(PrintCollection.Name)]
public sealed class PageSelectionTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Change_ToNumbersSeparatedByASpace_IsRefused()
    {
        var pin = await api.NewFileAsync(pages: 12);

        var change = new { options = new { pages = "1 2" } };
        using var response = await api.AnonymousClient.PatchAsJsonAsync($"/print/file/{pin}", change, Cancellation);

        await PrintApi.AssertValidationErrorAsync(response, "body.options.pages");
    }

    [Fact]
    public async Task Print_SelectionWithZerosAndADash_ReachesTheKioskInCanonicalForm()
    {
        var (_, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);

        await kiosk.PrintAsync(await api.NewFileAsync(new { pages = "01, 2 – 3" }, pages: 3));

        Assert.Equal("1,2-3", (string?)(await kiosk.WaitForMessageAsync("Job"))["files"]![0]!["options"]!["pages"]);
    }
}
