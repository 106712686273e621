namespace Actors.SystemTests.Tallying;

/// <summary>Tests the printable sheets of ticket codes, by rendering them with Poppler.</summary>
public sealed class CodeSheetTests(TallyApi api) : IClassFixture<TallyApi>, IAsyncLifetime
{
    private TallyCampaign _campaign = null!;

    public static TheoryData<string> Formats => [.. LabelFormat.All.Select(format => format.Name)];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        Prerequisites.Require(Prerequisite.Poppler);
        _campaign = await api.NewCampaignAsync();
    }

    public ValueTask DisposeAsync()
    {
        _campaign?.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [MemberData(nameof(Formats))]
    public async Task PrintCodes_ForAFullSheet_RendersEveryQrCodeReadably(string format)
    {
        string[] names =
        [
            "Zoé Müller",
            "Marie-Charlotte de La Rochefoucauld-Montbel",
            "Пётр Чайковский",
            "Łukasz Dvořák",
        ];
        await ImportAsync(
            "Name;Ticket #;Category\n"
                + string.Join(
                    '\n',
                    Enumerable
                        .Range(0, LabelFormat.GetByName(format).LabelsPerSheet)
                        .Select(i => $"{names[i % 4]};{i};Tarif réduit")
                )
        );

        var scanned = await (await PrintAsync($"format={format}")).ReadQrCodesAsync($"codes-{format}");

        Assert.Equal(LabelFormat.GetByName(format).LabelsPerSheet, scanned.Length);
        Assert.Equal(
            (await ListAttendeesAsync()).Select(person => person.Certificate.QrText).ToHashSet(),
            scanned.ToHashSet()
        );
    }

    [Fact]
    public async Task PrintCodes_WithARevokedCertificate_ListsTheOtherNamesAndShortCodesInOrder()
    {
        await ImportAsync("Name\nПётр Чайковский\nZoé Dvořák\nÉlise Nguyễn\nBob");
        var people = await ListAttendeesAsync();
        await _campaign.RevokeAsync($"{people[0].Certificate.Id}");
        var zoe =
            $"The fair Zoé Dvořák {(await _campaign.GetShortCodeAndQrUrlAsync($"{people[1].Certificate.Id}")).Code} ";

        Assert.Equal(
            [zoe, $"The fair Élise Nguyễn {people[2].Code} The fair Пётр Чайковский {people[3].Code} "],
            await (await PrintAsync("skip=9")).ReadPageTextsAsync()
        );
        Assert.Equal(
            [zoe],
            await (await PrintAsync($"certificateIds={people[1].Certificate.Id}")).ReadPageTextsAsync()
        );
    }

    [Theory]
    [InlineData("badge65")]
    [InlineData("l7160")]
    public async Task PrintCodes_ForNamesInAnyScript_RendersEveryQrCodeReadably(string format)
    {
        await ImportAsync(
            await File.ReadAllTextAsync(Repository.PathOf("tests/samples/import/badge-names.csv"), Cancellation)
        );
        var attendees = await ListAttendeesAsync();

        var scanned = new List<string>();
        foreach (var sheet in attendees.Chunk(LabelFormat.GetByName(format).LabelsPerSheet))
        {
            var selection = string.Join('&', sheet.Select(attendee => $"certificateIds={attendee.Certificate.Id}"));
            var printout = await PrintAsync($"format={format}&{selection}");
            scanned.AddRange(await printout.ReadQrCodesAsync($"names-{format}-{scanned.Count}"));
        }

        Assert.Equal(15, scanned.Count);
        Assert.Equal(attendees.Select(attendee => attendee.Certificate.QrText).ToHashSet(), scanned.ToHashSet());
    }

    private Uri GetCampaignUri(string path) => $"/api/campaigns/{_campaign.Slug}/{path}".ToUri();

    private async Task ImportAsync(string csv)
    {
        using var file = HttpTestExtensions.CreateEncodedContent(csv, "text/csv", "utf-8");
        using var response = await _campaign.StaffClient.PostAsync(GetCampaignUri("import"), file, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private async Task<PrintableTicket[]> ListAttendeesAsync()
    {
        var people = await api
            .Services.GetRequiredService<TicketStore>()
            .ListCurrentAsync(_campaign.Slug, since: null, DateTimeOffset.MinValue, Cancellation);
        return [.. people.OrderBy(person => person.Certificate.Name, StringComparer.Ordinal)];
    }

    private async Task<Printout> PrintAsync(string query) =>
        new(await _campaign.StaffClient.GetByteArrayAsync(GetCampaignUri($"codes.pdf?{query}"), Cancellation));
}
