namespace Actors.Tallying.Tests.Api;

/// <summary>Tests who gets an email when a whole event gets a new date or place.</summary>
public sealed class EventChangeMailTests(MailFixture shared) : IClassFixture<MailFixture>, IAsyncLifetime
{
    private TallyCampaign _campaign = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        shared.Api.Settings["Public:Language"] = "en";
        _campaign = await shared.Api.NewCampaignAsync();
        await _campaign.PutAsync(
            "",
            new
            {
                name = "Fair",
                startDate = "2037-06-01",
                endDate = "2037-06-01",
                timeZone = "UTC",
                place = "Park",
            }
        );
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Move_WithATicketThatWasNeverEmailed_SendsOneNoticeWithoutATicket()
    {
        await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org");
        await _campaign.NewCertificateAsync(new { data = new { name = "Offline" } });

        var audience = (await PostAsync("move", new { startDate = "2037-07-01" }))["audience"]!;
        var mail = await shared.ReadMailAsync();
        await PostAsync("move", new { startDate = "2037-07-01" });

        Assert.Equal((1, 1), ((int)audience["emails"]!, (int)audience["withoutAddress"]!));
        Assert.Equal("New date, time or place – Fair", (string?)mail["subject"]);
        Assert.Matches("(?s)1 July 2037.*Your ticket stays valid", (string?)mail["text"]);
        Assert.DoesNotContain("QR", (string)mail["text"]!, StringComparison.Ordinal);
        Assert.Equal(1, await CountNoticesAsync());
    }

    [Fact]
    public async Task Move_OfATicketWithItsOwnDates_TellsItsNewTimes()
    {
        var id = Guid.Parse((await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org")).Uuid);
        var start = new DateTimeOffset(2037, 6, 1, 10, 0, 0, TimeSpan.Zero);
        var tickets = shared.Api.Services.GetRequiredService<Tickets>();
        await tickets.ChangeAsync(_campaign.Slug, id, new(Validity: new(start, start.AddHours(2))));

        await PostAsync("move", new { startDate = "2037-07-01" });

        Assert.Contains(
            "1 July 2037, 10:00",
            (string)(await shared.ReadMailAsync())["text"]!,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task NewPlace_AfterTheTicketWasEmailed_SendsItAgainOnce()
    {
        await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org");
        await PostAsync("mailing", new TicketMessage("Ticket", "See you in the park.", "en"));
        await shared.ReadMailAsync();
        await Poll.UntilAsync(
            async () => (int)(await _campaign.GetAsync("/mailing"))["counts"]!["sent"]! == 1,
            Cancellation
        );

        await _campaign.PutAsync("", new { name = "Fair", place = "Town hall" });
        var repeated = await PostAsync("mailing/outdated", new { });

        var text = (string)(await shared.ReadMailAsync())["text"]!;
        Assert.Matches("(?s)QR codes still work.*Town hall", text);
        Assert.DoesNotContain("in the park", text, StringComparison.Ordinal);
        Assert.Equal(0, (int)repeated["count"]!);
    }

    [Fact]
    public async Task Changes_ThatAreHeldBackOrNoNews_SendNothingThenOrLater()
    {
        await TestTicket.IssueAsync(_campaign, "Ada", "ada@example.org");

        await PostAsync("move", new { startDate = "2037-07-01", notify = false });
        await _campaign.PutAsync(
            "",
            new
            {
                name = "Fair",
                place = "Town hall",
                notify = false,
            }
        );
        await _campaign.PutAsync(
            "",
            new
            {
                name = "Summer fair",
                place = "Town Hall",
                description = "Stalls.",
            }
        );
        await PostAsync("move", new { });
        await PostAsync("move", new { startDate = "2001-07-01" });

        Assert.Equal(0, await CountNoticesAsync());
    }

    private async Task<int> CountNoticesAsync() => (await _campaign.GetAsync("/messages"))["items"]!.AsArray().Count;

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        var url = $"/api/campaigns/{_campaign.Slug}/{path}";
        using var response = await _campaign.StaffClient.PostAsJsonAsync(url, body, Cancellation);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>(Cancellation))!;
    }
}
