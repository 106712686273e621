namespace Actors.Tallying.Tests.Api;

public sealed class PassTests(SharedApiFactory api)
{
    private static readonly object s_card = new
    {
        policy = "limited",
        max = 2,
        validFor = new { months = 1 },
        isPass = true,
    };

    private readonly GoldenImports _imports = new(api);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Card_ExtendedAndThenReplaced_KeepsItsBalanceAndPeriod()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/ticket-types/card", s_card);
        var lost =
            $"/certificates/{await campaign.NewCertificateAsync(new { data = new { name = "Ada" }, type = "card" })}";
        var issued = await campaign.GetAsync($"{lost}/pass");
        var extension = $"{lost}/pass/extensions/{Guid.NewGuid()}";
        await PostAsync(campaign, $"{lost}/check-in");
        await campaign.PutAsync(extension, new { entries = 5, renew = true });

        var replacement = await PostAsync(campaign, $"{lost}/replace");
        await campaign.PutAsync(extension, new { entries = 5, renew = true });

        var view = await campaign.GetAsync($"/certificates/{replacement["id"]}");
        Assert.Equal((string)issued["renewedEnd"]!, (string?)view["validityEnd"]);
        var page = await campaign.AnonymousClient.GetStringAsync(
            $"{view["ticketUrl"]}&language=en".ToUri(),
            Cancellation
        );
        Assert.Contains("6 entries left", page, StringComparison.Ordinal);
        var undone = await PostAsync(campaign, $"{extension}/undo");
        Assert.Equal(1, (int?)undone["entriesLeft"]);
        Assert.Equal((DateTimeOffset)issued["validityEnd"]!, (DateTimeOffset)undone["validityEnd"]!);

        await PostAsync(campaign, $"/certificates/{replacement["id"]}/check-out");
        await PostAsync(campaign, $"/certificates/{replacement["id"]}/check-in");
        var usedUp = await campaign.AnonymousClient.GetStringAsync(
            $"{view["ticketUrl"]}&language=en".ToUri(),
            Cancellation
        );
        Assert.Contains("Show this at the entrance", page, StringComparison.Ordinal);
        Assert.DoesNotContain("Show this at the entrance", usedUp, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Desk_AddsAMemberOnce_AndIsAskedBeforeASecondEntry()
    {
        using var campaign = await api.NewCampaignAsync();
        using var desk = await api.CreateLimitedClientAsync(campaign.Slug, "tally.desk");
        await campaign.PutAsync("/ticket-types/card", s_card);
        await campaign.PutAsync("/ticket-types/vip", new { });
        var member = new
        {
            requestId = Guid.NewGuid(),
            name = "Ada",
            type = "card",
        };

        var refused = await PostAsync(campaign, "/desk/members", member with { type = "vip" }, desk);
        var added = await PostAsync(campaign, "/desk/members", member, desk);

        Assert.Equal(403, (int?)refused["status"]);
        Assert.False((bool)added["isEmailQueued"]!);
        Assert.Equal(added.ToJsonString(), (await PostAsync(campaign, "/desk/members", member, desk)).ToJsonString());
        var first = Guid.NewGuid();
        Assert.Equal("admitted", await CheckInAsync(first, askIfRepeated: true));
        Assert.Equal("admitted", await CheckInAsync(first, askIfRepeated: true));
        Assert.Equal("entry_repeated", await CheckInAsync(Guid.NewGuid(), askIfRepeated: true));
        Assert.Equal("admitted", await CheckInAsync(Guid.NewGuid(), askIfRepeated: false));
        Assert.Equal("duplicate", await CheckInAsync(Guid.NewGuid(), askIfRepeated: true));

        async Task<string?> CheckInAsync(Guid eventId, bool askIfRepeated)
        {
            var result = await PostAsync(
                campaign,
                $"/certificates/{added["certificateId"]}/check-in",
                new { eventId, askIfRepeated },
                desk
            );
            return (string?)(result["answer"] ?? result["code"]);
        }
    }

    [Theory]
    [InlineData("""{"policy":"once"}""")]
    [InlineData("""{"policy":"unlimited"}""")]
    [InlineData("""{"policy":"limited","max":3}""")]
    [InlineData("""{"validFor":{"days":2}}""")]
    public async Task Desk_TypeThatIsNotStatedToBeAPass_NeitherIssuesNorExtendsIt(string type)
    {
        using var campaign = await api.NewCampaignAsync();
        using var desk = await api.CreateLimitedClientAsync(campaign.Slug, "tally.desk");
        await campaign.PutAsync("/ticket-types/gala", JsonNode.Parse(type)!);
        var ticket = await campaign.NewCertificateAsync(new { data = new { name = "Ada" }, type = "gala" });
        var member = new
        {
            requestId = Guid.NewGuid(),
            name = "Eve",
            type = "gala",
        };

        var issued = await PostAsync(campaign, "/desk/members", member, desk);
        using var extended = await desk.PutAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/{ticket}/pass/extensions/{Guid.NewGuid()}",
            new { entries = 1, renew = true },
            Cancellation
        );

        Assert.Equal(403, (int?)issued["status"]);
        Assert.Equal(HttpStatusCode.Forbidden, extended.StatusCode);
    }

    [Fact]
    public async Task Import_OfCardsWithBalances_CreatesAPassType()
    {
        using var campaign = await api.NewCampaignAsync();
        using var file = new StringContent("Name;Ticket type;Entries left\nAda Veld;5 visits;2");

        using var imported = await _imports.PostAsync(campaign, file, "suggestions=true");

        Assert.True((bool)Assert.Single((await campaign.GetAsync("/ticket-types"))["items"]!.AsArray())!["isPass"]!);
    }

    [Fact]
    public async Task SaveType_WithoutSayingWhetherItIsAPass_KeepsThat()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/ticket-types/card", s_card);

        await campaign.PutAsync("/ticket-types/card", new { name = "Swim card" });
        Assert.True((bool?)(await campaign.GetAsync("/ticket-types/card"))["isPass"]);

        await campaign.PutAsync("/ticket-types/card", new { isPass = false });
        Assert.False((bool?)(await campaign.GetAsync("/ticket-types/card"))["isPass"]);
    }

    [Fact]
    public async Task Import_BeforeAndAfterTheTypeHasAPeriod_EndsWithEveryPassDated()
    {
        using var campaign = await api.NewCampaignAsync();
        await ImportAsync("Ada Lovelace;ada@example.org;card");
        await campaign.PutAsync("/ticket-types/card", s_card);
        await ImportAsync("Max Roy;max@example.org;card");

        var applied = await PostAsync(campaign, "/ticket-types/card/apply-period");

        Assert.Equal("""{"changed":1,"remaining":0}""", applied.ToJsonString());

        async Task ImportAsync(string row)
        {
            using var file = new StringContent($"Name;Email;Ticket type\n{row}");
            using var response = await campaign.StaffClient.PostAsync(
                $"/api/campaigns/{campaign.Slug}/import".ToUri(),
                file,
                Cancellation
            );
            response.EnsureSuccessStatusCode();
        }
    }

    [Fact]
    public async Task Reimport_OfAPassWithoutItsEnd_DoesNotMakeItEndless()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/ticket-types/card", s_card);

        Assert.Equal("""{"new":1}""", await ImportAsync("2099-01-31"));
        Assert.Equal("""{"unchanged":1}""", await ImportAsync(""));

        async Task<string> ImportAsync(string end)
        {
            using var file = new StringContent($"Name;Email;Ticket type;Valid until\nMax Roy;m@example.org;card;{end}");
            using var response = await _imports.PostAsync(campaign, file, "columns=validityEnd:4");
            return (await response.ReadJsonAsync())["counts"]!.ToJsonString();
        }
    }

    private static async Task<JsonNode> PostAsync(
        TallyCampaign campaign,
        string path,
        object? body = null,
        HttpClient? client = null
    )
    {
        using var content = body is null ? null : JsonContent.Create(body);
        using var response = await (client ?? campaign.StaffClient).PostAsync(
            $"/api/campaigns/{campaign.Slug}{path}".ToUri(),
            content,
            Cancellation
        );
        return await response.ReadJsonAsync();
    }
}
