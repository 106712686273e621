using Actors.Privacy;

namespace Actors.Tallying.Tests.Api;

public sealed class AttendeeErasureTests(SharedApiFactory api)
{
    private const string Barcode = "qqndgffgyw4tdgcacx6bb3bgemq69cxj";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IPersonalDataHandler Handler =>
        api.Services.GetServices<IPersonalDataHandler>().Single(handler => handler.Kind == "attendee");

    [Fact]
    public async Task Erasure_ReplacedTicket_RemovesTheWholeChainForGoodAndKeepsTheCounts()
    {
        using var campaign = await api.NewCampaignAsync();
        var marker = $"marker{Guid.NewGuid():N}";
        var body = new
        {
            data = new { name = marker },
            metadata = new { email = $"{marker}@example.org" },
            note = marker,
            barcodes = new[] { Barcode },
        };
        var lost = await campaign.NewCertificateAsync(body);
        var reader = await campaign.NewReaderAsync(new { offline_roster = true, enable_tallying = true });
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(lost) } });
        var attendee = api.Services.GetRequiredService<IGrainFactory>().GetTicketReplacementGrain(Guid.Parse(lost));
        var current = $"{await attendee.ReplaceAsync(campaign.Slug)}";
        var (_, picture) = await campaign.GetShortCodeAndQrUrlAsync(current);
        Assert.Contains(marker, (await DownloadedSnapshot.GetAsync(campaign, reader)).Text, StringComparison.Ordinal);
        Assert.Equal(lost, Assert.Single(await Handler.FindAsync(new($"{marker}@example.org"), Cancellation)).Id);
        var sections = (await Handler.ExportAsync(lost, Cancellation))!;
        Assert.Equal(2, sections.Single(section => section.Name == "tickets").Items.Count);
        Assert.NotEmpty(sections.Single(section => section.Name == "scans").Items);

        await EraseAsync(campaign, current);

        Assert.Empty(await Handler.FindAsync(new(marker), Cancellation));
        Assert.Null(await Handler.ExportAsync(current, Cancellation));
        var snapshot = await DownloadedSnapshot.GetAsync(campaign, reader);
        Assert.DoesNotContain(marker, snapshot.Text, StringComparison.OrdinalIgnoreCase);
        Assert.All(snapshot.Tickets.Values, ticket => Assert.True((bool)ticket["erased"]!));
        Assert.All(snapshot.Tickets.Values, ticket => Assert.True((bool)ticket["revoked"]!));
        var byBarcode = await TallyCampaign.ReadDataAsync(await campaign.LookUpBarcodeAsync(reader, Barcode));
        Assert.True((bool)byBarcode["revoked"]!);
        var list = await campaign.GetAsync("/certificates?status=came");
        Assert.True((bool)Assert.Single(list["items"]!.AsArray())!["erased"]!);
        Assert.DoesNotContain(marker, list.ToJsonString(), StringComparison.Ordinal);

        using var image = await campaign.AnonymousClient.GetAsync(picture, Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, image.StatusCode);
        using var replacement = await PostAsync(campaign, $"{current}/replace");
        Assert.Equal(HttpStatusCode.Conflict, replacement.StatusCode);
        var saveUri = $"/qrcode/{campaign.Slug}/save-certificate/{lost}".ToUri();
        var retry = await campaign.StaffClient.PostAsJsonAsync(saveUri, body, Cancellation);
        await TallyCampaign.AssertErrorAsync(retry, HttpStatusCode.Conflict, "certificate_erased");
    }

    [Fact]
    public async Task CheckIn_OfAnErasedTicket_CannotBeOverridden()
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await campaign.NewCertificateAsync();
        await EraseAsync(campaign, ticket);
        var uri = $"/api/campaigns/{campaign.Slug}/certificates/{ticket}/check-in".ToUri();
        var body = new JsonObject { ["override"] = new JsonArray("revoked") };

        using var response = await campaign.StaffClient.PostAsJsonAsync(uri, body, Cancellation);

        var result = JsonNode.Parse(await response.Content.ReadAsStringAsync(Cancellation))!;
        Assert.Equal("revoked", (string?)result["answer"]);
        Assert.False((bool?)result["canOverride"]);
    }

    [Fact]
    public async Task Erasure_TicketOfAnotherCampaign_IsNotFound()
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();

        using var response = await PostAsync(campaign, $"{await other.NewCertificateAsync()}/erasure");

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    [Fact]
    public async Task Erasure_TicketsOfASignUp_TakesTheAnswersOnlyWithTheirAuthor()
    {
        using var campaign = await api.NewCampaignAsync();
        var grain = api.Services.GetRequiredService<IGrainFactory>().GetSignUpGrain(campaign.Slug);
        await grain.SaveSettingsAsync(new(IsPublished: true) { Questions = [new("Diet")] }, "https://example.org");
        var form = SignUpForms.Create(places: 3) with { Answers = ["no peanuts"] };
        await grain.SubmitAsync(form);
        await grain.ConfirmAsync(form.Id);
        var tickets = await api
            .Services.GetRequiredService<TicketStore>()
            .ListAsync(campaign.Slug, since: null, Cancellation);
        var author = $"{tickets.Single(ticket => ticket.NameOrEmpty == form.Name).Id}";
        var guest = $"{tickets.First(ticket => ticket.NameOrEmpty.Length == 0).Id}";

        // Scanners get only what is on a ticket.
        Assert.DoesNotContain(tickets.SelectMany(ticket => ticket.Data.Concat(ticket.Metadata)), field =>
            field.Value == form.Answers[0]
        );
        Assert.DoesNotContain((await Handler.ExportAsync(guest, Cancellation))!, section => section.Name == "answers");
        await EraseAsync(campaign, guest);
        Assert.Contains((await Handler.ExportAsync(author, Cancellation))!, section => section.Name == "answers");

        await EraseAsync(campaign, author);

        Assert.Null(
            await api.Services.GetRequiredService<SignUpStore>().FindAsync(campaign.Slug, form.Id, Cancellation)
        );
        var erasures = api.Services.GetRequiredService<ErasureStore>();
        Assert.NotNull(await erasures.FindAsync("sign-up", $"{campaign.Slug}:{form.Id:N}", Cancellation));
    }

    private static Task<HttpResponseMessage> PostAsync(TallyCampaign campaign, string path) =>
        campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/{path}".ToUri(),
            content: null,
            Cancellation
        );

    /// <summary>Requests the erasure, and runs its tallying part without waiting for the background job.</summary>
    private async Task EraseAsync(TallyCampaign campaign, string certificate)
    {
        using var response = await PostAsync(campaign, $"{certificate}/erasure");
        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.NotNull((await campaign.GetAsync($"/certificates/{certificate}/erasure"))["requestedAt"]);
        await Poll.UntilAsync(() => Handler.EraseAsync(certificate, Cancellation), Cancellation);
    }
}
