namespace Actors.Tallying.Tests.Api;

/// <summary>Tests a reader's online search by name, email address and ticket number.</summary>
public sealed class ReaderSearchTests(SharedApiFactory api) : IAsyncLifetime
{
    private TallyCampaign _campaign = null!;
    private string _reader = "";
    private string _ticket = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        _reader = await _campaign.NewReaderAsync(new { name = "Desk", offline_roster = true });
        _ticket = await _campaign.NewCertificateAsync(
            new { data = new { name = "Ada" }, metadata = new { email = "Lovelace@example.org", reference = "00417" } }
        );
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(" lovelace@EXAMPLE.org ")]
    [InlineData("00417")]
    [InlineData("417")]
    public async Task Search_WholeValue_ReturnsTheTicketWithoutItsAddressOrNumber(string text)
    {
        var found = Assert.Single(await FindAsync(_reader, text))!;

        Assert.Equal(_ticket, (string?)found["certificate"]);
        Assert.Equal("""{"name":"Ada"}""", found["data"]!.ToJsonString());
        Assert.DoesNotContain("lovelace", found.ToJsonString(), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Search_PartOfAValueOrInAnotherCampaign_FindsNothing()
    {
        using var other = await api.NewCampaignAsync();
        var stranger = await other.NewReaderAsync(new { offline_roster = true });

        foreach (var text in (string[])["lovelace@", "@example.org", "%@example.org", "41", "0", "Ad", "lovelace"])
        {
            Assert.Empty(await FindAsync(_reader, text));
        }

        Assert.Empty(await FindAsync(stranger, "lovelace@example.org"));
    }

    [Theory]
    [InlineData("jo", new[] { "Jo", "Jo March" })]
    [InlineData("Lê", new[] { "Minh Le" })]
    [InlineData("Ma", new string[0])]
    public async Task Search_TwoLetters_FindsOnlyWholeNamesAtTheDoorAndTheDesk(string search, string[] expected)
    {
        foreach (var name in (string[])["Jo", "Jo March", "John Lee", "Minh Le"])
        {
            await _campaign.NewCertificateAsync(new { data = new { name } });
        }

        var atDoor = await FindAsync(_reader, search);
        using var atDesk = await _campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{_campaign.Slug}/desk/search",
            new { search },
            Cancellation
        );

        Assert.Equal(expected, atDoor.Select(found => (string)found!["data"]!["name"]!));
        Assert.Equal(
            expected,
            (await atDesk.ReadJsonAsync())["items"]!.AsArray().Select(found => (string)found!["name"]!)
        );
    }

    [Theory]
    [InlineData(" ")]
    [InlineData("a\0b")]
    public async Task Search_InvalidText_IsRefused(string text) =>
        await TallyCampaign.AssertErrorAsync(await SearchAsync(_reader, text), HttpStatusCode.BadRequest, "invalid");

    [Fact]
    public async Task Search_OnANewReader_FindsNamesUntilTheEventForbidsIt()
    {
        var secret = Guid.NewGuid().ToString();
        await AddReaderAsync(new { name = "Door", secret });

        Assert.Equal(_ticket, (string?)Assert.Single(await FindAsync(secret, "ADA"))!["certificate"]);
        Assert.False((bool)(await _campaign.GetAsync($"/readers/{secret}"))["offlineRoster"]!);

        await _campaign.PutAsync("", new { name = "The fair", offlineRoster = false });
        var refused = await SearchAsync(secret, "Ada");
        await TallyCampaign.AssertErrorAsync(refused, HttpStatusCode.Forbidden, "names_not_allowed");
    }

    [Theory]
    [InlineData(null, null, null, "online")]
    [InlineData(true, null, null, "offline")]
    [InlineData(true, "online", null, "online")]
    [InlineData(true, "none", null, "none")]
    [InlineData(null, "offline", null, "offline")]
    [InlineData(false, "offline", null, "none")]
    [InlineData(null, null, false, "none")]
    public async Task NameSearch_FollowsTheChoiceWithinTheEventsLimit(
        bool? eventRoster,
        string? nameSearch,
        bool? offlineRoster,
        string expected
    )
    {
        var secret = Guid.NewGuid().ToString();
        await AddReaderAsync(
            new
            {
                name = "Door",
                secret,
                nameSearch,
                offlineRoster,
            }
        );
        await _campaign.PutAsync("", new { name = "The fair", offlineRoster = eventRoster });

        var reader = await _campaign.GetAsync($"/readers/{secret}");

        Assert.Equal(expected, (string?)reader["nameSearch"]);
        Assert.Equal(expected == "offline", (bool)reader["offlineRoster"]!);
    }

    [Fact]
    public async Task Search_WithoutTheRightToNames_IsRefused()
    {
        var door = await _campaign.NewReaderAsync();
        await _campaign.PutAsync("", new { name = "The fair", offlineRoster = false });

        foreach (var reader in new[] { door, _reader })
        {
            var response = await SearchAsync(reader, "lovelace@example.org");
            await TallyCampaign.AssertErrorAsync(response, HttpStatusCode.Forbidden, "names_not_allowed");
        }
    }

    [Fact]
    public async Task Search_OverTheLimit_IsRefusedAndAuditedWithoutTheText()
    {
        for (var count = 0; count < 60; count++)
        {
            Assert.Single(await FindAsync(_reader, "lovelace@example.org"));
        }

        // The count is an estimate, which can lag slightly when a new window begins.
        (await SearchAsync(_reader, "lovelace@example.org")).Dispose();
        var refused = await SearchAsync(_reader.ToUpperInvariant(), "lovelace@example.org");

        Assert.NotNull(refused.Headers.RetryAfter);
        await TallyCampaign.AssertErrorAsync(refused, HttpStatusCode.TooManyRequests, "too_many_searches");
        var id = await _campaign.GetPublicIdAsync(_reader);
        var url = $"/api/audit?descending=true&search={id}&limit=100";
        var log = await _campaign.StaffClient.GetFromJsonAsync<JsonNode>(url, Cancellation);
        var records = log!["items"]!.AsArray().Where(line => (string?)line!["who"] == $"Desk (reader {id})").ToList();
        Assert.Equal(["200", "429"], records.Select(line => $"{line!["outcome"]}").Distinct().Order());
        Assert.DoesNotContain("lovelace", string.Concat(records), StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain(_reader, string.Concat(records), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Details_OnceShared_ReachTheDeskAndTheReadersThatFollowTheEvent()
    {
        var secret = Guid.NewGuid().ToString();
        await AddReaderAsync(
            new
            {
                name = "Door",
                secret,
                nameSearch = "offline",
            }
        );
        await _campaign.NewCertificateAsync(
            new { data = new { name = "Ute Großmüller" }, metadata = new { company = "Zephyrwerk", diet = "Halal" } }
        );
        await AssertShownAsync("Zephyrwerk", """{"company":"Zephyrwerk"}""", hidden: "Halal");

        string[] readableMetadata = ["diet"];
        await _campaign.PutAsync(
            "",
            new
            {
                name = "The fair",
                readableMetadata,
                sharesMetadata = true,
            }
        );

        await AssertShownAsync("Halal", """{"diet":"Halal"}""", hidden: "Zephyrwerk");

        async Task AssertShownAsync(string shown, string details, string hidden)
        {
            Assert.Equal(details, Assert.Single(await FindAsync(secret, shown))!["details"]!.ToJsonString());
            Assert.Equal(details, Assert.Single(await FindAtDeskAsync(shown))!["details"]!.ToJsonString());
            Assert.Empty(await FindAsync(secret, hidden));
            Assert.Empty(await FindAtDeskAsync(hidden));
            Assert.Empty(await FindAsync(_reader, shown));
            foreach (var route in (string[])["certificates", "snapshot"])
            {
                var download = await DownloadAsync(route, secret);
                Assert.Contains(details, download, StringComparison.Ordinal);
                Assert.DoesNotContain(hidden, download, StringComparison.OrdinalIgnoreCase);
                Assert.DoesNotContain(shown, await DownloadAsync(route, _reader), StringComparison.OrdinalIgnoreCase);
            }
        }
    }

    private Task<string> DownloadAsync(string route, string reader) =>
        _campaign.AnonymousClient.GetStringAsync($"/pointage/{route}?uuid={reader}", Cancellation);

    private async Task<JsonArray> FindAtDeskAsync(string search)
    {
        var path = $"/api/campaigns/{_campaign.Slug}/desk/search";
        using var response = await _campaign.StaffClient.PostAsJsonAsync(path, new { search }, Cancellation);
        return (await response.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["items"]!.AsArray();
    }

    private async Task AddReaderAsync(object body)
    {
        var path = $"/api/campaigns/{_campaign.Slug}/readers";
        using var response = await _campaign.StaffClient.PostAsJsonAsync(path, body, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private Task<HttpResponseMessage> SearchAsync(string reader, string search) =>
        _campaign.AnonymousClient.PostAsJsonAsync($"/pointage/search?uuid={reader}", new { search }, Cancellation);

    private async Task<JsonArray> FindAsync(string reader, string text) =>
        (await TallyCampaign.ReadDataAsync(await SearchAsync(reader, text)))["certificates"]!.AsArray();
}
