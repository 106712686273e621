namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the searches of staff with what a handheld scanner types.</summary>
public sealed class QrTextSearchTests(WalkInApi api) : IClassFixture<WalkInApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("as it is")]
    [InlineData("Caps Lock")]
    [InlineData("French layout")]
    [InlineData("after another code")]
    public async Task Search_ByTheTextOfAQrCode_FindsOnlyItsTicket(string typing)
    {
        using var campaign = await api.NewCampaignAsync();
        var (_, other) = await IssueAsync(campaign);
        var (id, text) = await IssueAsync(campaign);
        var typed = typing switch
        {
            "Caps Lock" => text.ToLowerInvariant(),
            "French layout" => string.Concat(text.Select(TypeOnFrenchLayout)),
            "after another code" => other + text,
            _ => text,
        };

        Assert.Equal([id], await SearchAtDeskAsync(campaign, typed));
        Assert.Equal([id], await SearchListAsync(campaign, typed));
    }

    [Fact]
    public async Task Search_ByTheLongestQrCode_FindsItsTicket()
    {
        using var campaign = await api.NewCampaignAsync();
        var data = Enumerable.Range(0, 7).ToDictionary(index => $"k{index}", _ => new string('x', 193));
        var (id, text) = await IssueAsync(campaign, new { data });

        Assert.InRange(text.Length, Barcodes.MaxLength + 1, int.MaxValue);
        Assert.Equal([id], await SearchAtDeskAsync(campaign, text));
    }

    [Fact]
    public async Task Search_ByAForeignOrDamagedQrCode_FindsNothing()
    {
        using var campaign = await api.NewCampaignAsync();
        using var otherEvent = await api.NewCampaignAsync();
        var (_, own) = await IssueAsync(campaign);
        var (_, foreign) = await IssueAsync(otherEvent);

        foreach (var text in (string[])[foreign, own[..^9], own[..40], "AC1:000"])
        {
            Assert.Empty(await SearchAtDeskAsync(campaign, text));
            Assert.Empty(await SearchListAsync(campaign, text));
        }
    }

    private static char TypeOnFrenchLayout(char key) =>
        key switch
        {
            >= '0' and <= '9' => "à&é\"'(-è_ç"[key - '0'],
            'A' => 'Q',
            'Q' => 'A',
            'W' => 'Z',
            'Z' => 'W',
            'M' => '?',
            ':' => 'M',
            '$' => '4',
            '%' => '5',
            '*' => '8',
            '-' => ')',
            '.' => ':',
            '/' => '!',
            _ => key,
        };

    private static async Task<(string Id, string Text)> IssueAsync(TallyCampaign campaign, object? body = null)
    {
        var id = await campaign.NewCertificateAsync(body);
        return (id, (string)(await campaign.GetAsync($"/certificates/{id}"))["qrcodeText"]!);
    }

    private static async Task<List<string>> SearchListAsync(TallyCampaign campaign, string search) =>
        ListIds(await campaign.GetAsync($"/certificates?search={Uri.EscapeDataString(search)}"));

    private static async Task<List<string>> SearchAtDeskAsync(TallyCampaign campaign, string search)
    {
        var path = $"/api/campaigns/{campaign.Slug}/desk/search";
        using var response = await campaign.StaffClient.PostAsJsonAsync(path, new { search }, Cancellation);
        return ListIds(await response.EnsureSuccessStatusCode().ReadJsonAsync());
    }

    private static List<string> ListIds(JsonNode page) =>
        [.. page["items"]!.AsArray().Select(item => (string)item!["id"]!)];
}
