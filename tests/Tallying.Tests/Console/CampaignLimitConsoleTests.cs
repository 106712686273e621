using System.Security.Claims;
using Actors.Api.Auth;
using Actors.Api.StaffConsole.Administration;

namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class CampaignLimitConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Coordinator_OpensOnlyTheOwnEvent_AndDenialsAreAudited()
    {
        await SampleCampaign.CreateAsync(host, "limit-own");
        await SampleCampaign.CreateAsync(host, "limit-other");
        var user = await SignInAsync("tallying", "limit-own");

        await using var list = await host.OpenPageAsync("/console/campaigns", user: user);
        list.ShouldHaveRow("limit-own");
        list.ShouldHaveNoRow("limit-other");
        Assert.False(list.ShowsText("New event"));

        foreach (
            var tab in new[] { "", "/people", "/import", "/tickets", "/rules", "/readers", "/reports", "/settings" }
        )
        {
            await using var own = await host.OpenPageAsync($"/console/campaigns/limit-own{tab}", user: user);
            Assert.Equal(["limit-own"], own.GetTexts("h1"));
            Assert.Empty(own.GetTexts("[role=alert]"));
        }

        await using var other = await host.OpenPageAsync("/console/campaigns/limit-other/people", user: user);
        other.ShouldShow("This page is restricted");
        other.ShouldShow("it may have ended");
        await Eventually.TrueAsync(async () =>
        {
            var denials = await host.ListItemsAsync("/api/audit?descending=true&refused=true");
            return denials.Exists(entry => $"{entry["what"]}" == "/console/campaigns/limit-other/people");
        });
    }

    [Fact]
    public async Task Desk_FindsAnAttendeeAndChecksThemIn()
    {
        await SampleCampaign.CreateAsync(host, "limit-desk");
        await using var page = await host.OpenPageAsync("/console/desk", user: await SignInAsync("desk", "limit-desk"));
        Assert.Single(page.GetTexts("tbody tr"));

        await page.ClickAsync("limit-desk");
        await page.FillAsync("Name, email or ticket number", "a");
        await page.SubmitExpectingErrorAsync("at least three letters");
        await page.FillAsync("Name, email or ticket number", "lovelace");
        await page.SubmitAsync();
        await page.ClickAsync("Check in", within: "Ada Lovelace");
        Assert.Equal(["Present"], page.GetTexts(".attendee-status"));

        await page.ClickAsync("Check in", within: "Ada Lovelace");
        page.ShouldShow("Already checked in");
        Assert.Empty(page.GetTexts("dialog"));
    }

    [Fact]
    public async Task RoleEditor_SetsTheEventsAndTheExpiry()
    {
        await SampleCampaign.CreateAsync(host, "limit-editor");
        List<RoleAssignment> roles = [];
        await using var page = await host.RenderAsync<RoleAssignmentsEditor>(editor => editor.Add(x => x.Value, roles));

        await page.SetCheckboxAsync("Finds and checks in attendees");
        await page.RefreshAsync();
        await page.SetCheckboxAsync("desk limit-editor");
        await page.FillAsync("desk expiry", "2999-01-02");

        var role = Assert.Single(roles);
        Assert.Equal(("desk", "limit-editor"), (role.Role, Assert.Single(role.Campaigns)));
        Assert.Equal(2999, role.ExpiresAt?.Year);
    }

    [Fact]
    public async Task EventPicker_LastEventUnticked_NeedsAnExplicitChoice()
    {
        await SampleCampaign.CreateAsync(host, "limit-picker");
        await using var page = await host.OpenPageAsync("/console/tokens");
        await page.ClickAsync("New API key");
        await page.FillAsync("Name", "Picker");
        await page.SetCheckboxAsync("Finds and checks in attendees");
        await page.RefreshAsync();

        await page.SetCheckboxAsync("event limit-picker");
        await page.SetCheckboxAsync("event limit-picker", isChecked: false);
        await page.SubmitExpectingErrorAsync("Tick at least one event");

        await page.SetCheckboxAsync("event: all events");
        await page.SubmitAsync();
    }

    private async Task<ClaimsPrincipal> SignInAsync(string role, string campaign)
    {
        var scopes = TallyScopes.Access.Roles.Single(known => known.Name == role).GrantedScopes;
        var request = new CreateTokenRequest(role, scopes, Campaigns: [campaign]);
        return await host.SignInAsync((string)(await host.PostAsync("/api/tokens", request))["token"]!);
    }
}
