namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class AddressFilterConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Attendees_Bookmarked_KeepTheFilterButNotTheSearch()
    {
        await SampleCampaign.CreateAsync(host, "bookmarked");
        await using var page = await host.OpenPageAsync("/console/campaigns/bookmarked/people");
        await page.FillAsync("Search", "Lovelace");
        await page.ClickAsync("Present 0");
        Assert.Equal("/console/campaigns/bookmarked/people?status=inside", page.FilteredAddress);

        await using var bookmark = await host.OpenPageAsync(page.FilteredAddress);
        bookmark.ShouldShow("No attendees match these filters.");

        await bookmark.ClickAsync("Attendees");
        bookmark.ShouldHaveRow("Ada Lovelace");
    }

    [Theory]
    [InlineData("", "Attendance list")]
    [InlineData("people", "Ada Lovelace")]
    [InlineData("sign-up", "Sign-up settings")]
    [InlineData("messages", "Choose the recipients again.")]
    public async Task Page_WithInvalidFilters_ShowsNoError(string path, string text)
    {
        await SampleCampaign.CreateAsync(host, $"mangled{path}");

        await using var page = await host.OpenPageAsync(
            $"/console/campaigns/mangled{path}/{path}?status=x&zone=gone&day=0001-01-01&type=%00&finding=%3C"
                + $"&search=x&sessionId={Guid.NewGuid()}"
        );

        page.ShouldShow(text);
        Assert.Empty(page.GetTexts("[role=alert]"));
    }

    [Fact]
    public async Task WriteToList_AfterASearch_KeepsTheSearchOutOfTheAddress()
    {
        await SampleCampaign.CreateAsync(host, "discreet");
        await using var page = await host.OpenPageAsync("/console/campaigns/discreet/people");
        await page.FillAsync("Search", "Lovel");

        await page.ClickAsync("Write to this list");

        page.ShouldShow("Search: Lovel");
        Assert.DoesNotContain("Lovel", page.Navigation.Uri, StringComparison.Ordinal);
    }
}
