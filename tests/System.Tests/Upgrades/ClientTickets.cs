namespace Actors.SystemTests.Upgrades;

/// <summary>A ticket under an API client's own keys, whose holder the upgrade must keep.</summary>
internal sealed class ClientTickets(JsonClient admin)
{
    private const string CampaignPath = "/api/campaigns/club";

    /// <summary>Runs on version 2.2.0.</summary>
    public async Task BeginAsync()
    {
        await admin.PutAsync(CampaignPath, new { name = "Club" });
        await admin.PostAsync(
            "/qrcode/club/save-certificate/",
            new
            {
                data = new { given_name = "Ann", family_name = "Lee" },
                metadata = new { courriel = "ann@example.org" },
            }
        );
        await ContinueAsync();
    }

    public async Task ContinueAsync() => Assert.Equal("Ann Lee <ann@example.org>", await ReadListedHolderAsync());

    private async Task<string> ReadListedHolderAsync()
    {
        var ticket = Assert.Single((await admin.GetAsync($"{CampaignPath}/certificates"))["items"]!.AsArray())!;
        return $"{ticket["name"]} <{ticket["email"]}>";
    }
}
