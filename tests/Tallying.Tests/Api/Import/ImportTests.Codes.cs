namespace Actors.Tallying.Tests.Api;

public sealed partial class ImportTests
{
    /// <summary>
    /// The expected values are the top left corner of the last label on a sheet, in points. They were computed from the
    /// Avery templates of gLabels 3.4.1.
    /// </summary>
    [Theory]
    [InlineData("l7160", 395.6, 691.9)]
    [InlineData("l7163", 301.5, 691)]
    [InlineData("l7165", 301.4, 612.9)]
    [InlineData("5163", 313.2, 612)]
    public void LabelFormat_LastLabel_LiesWithinHalfAMillimetreOfTheTemplate(string name, double left, double top)
    {
        var format = LabelFormat.GetByName(name);
        var label = format.GetLabelBounds(format.LabelsPerSheet - 1);
        Assert.InRange(double.Hypot(label.X - left, label.Y - top) / LabelFormat.PointsPerMillimetre, 0, 0.5);
    }

    [Theory]
    [InlineData("format=poster", HttpStatusCode.BadRequest, "invalid")]
    [InlineData("skip=10", HttpStatusCode.BadRequest, "invalid")]
    [InlineData("from=soon", HttpStatusCode.BadRequest, "invalid")]
    [InlineData("from=2200-01-01&skip=1", HttpStatusCode.NotFound, "no_codes")]
    [InlineData("type=unknown", HttpStatusCode.NotFound, "no_codes")]
    [InlineData("certificateIds=12", HttpStatusCode.BadRequest, "invalid")]
    [InlineData("part=2", HttpStatusCode.NotFound, "no_codes")]
    [InlineData("certificateIds=6f9619ff-8b86-d011-b42d-00c04fc964ff", HttpStatusCode.NotFound, "certificate_unknown")]
    public async Task PrintQrCodes_WithAnInvalidQuery_IsRefused(string query, HttpStatusCode status, string code)
    {
        await _campaign.NewCertificateAsync();
        using var response = await _campaign.StaffClient.GetAsync(GetCampaignUri($"codes.pdf?{query}"), Cancellation);
        await response.ShouldBeProblemAsync(status, code);
    }

    [Theory]
    [InlineData("Your code", HttpStatusCode.Conflict, "no_mail_server")]
    [InlineData("Your code\r\nBcc: eve@example.org", HttpStatusCode.BadRequest, "invalid")]
    public async Task EmailTickets_WithoutAMailServerOrWithABadSubject_QueuesNothing(
        string subject,
        HttpStatusCode status,
        string code
    )
    {
        await ImportAsync("Name;Email\nAda;ada@example.org");
        using var response = await _campaign.StaffClient.PostAsJsonAsync(
            GetCampaignUri("mailing"),
            new { subject, text = "Hello" },
            Cancellation
        );

        await response.ShouldBeProblemAsync(status, code);
        Assert.Equal(
            1,
            (int)
                (await _campaign.StaffClient.GetFromJsonAsync<JsonNode>(GetCampaignUri("mailing"), Cancellation))![
                    "counts"
                ]!["unsent"]!
        );
        Assert.Equal(
            0,
            (int)
                (await _campaign.StaffClient.GetFromJsonAsync<JsonNode>(GetCampaignUri("mails"), Cancellation))![
                    "total"
                ]!
        );
    }

    [Fact]
    public async Task ImportAndPrint_WhenTheQueueIsFull_ReturnBusy()
    {
        var leases = Enumerable
            .Range(0, 13)
            .Select(index => new Actors.Api.Auth.Caller($"caller-{index}", "", []))
            .Select(caller =>
                api.Services.GetRequiredService<BulkLimiter>().AcquireAsync(caller, rows: 0, Cancellation)
            )
            .ToList();
        var responses = await Task.WhenAll(
            PostWithoutGoldenPlanAsync(new StringContent("Name\nAda")),
            PostWithoutGoldenPlanAsync(new StringContent("Name\nAda"), "preview=true"),
            _campaign.StaffClient.GetAsync(GetCampaignUri("codes.pdf"), Cancellation)
        );
        foreach (var lease in leases)
        {
            (await lease).Dispose();
        }

        await Task.WhenAll(
            responses.Select(response => response.ShouldBeProblemAsync(HttpStatusCode.ServiceUnavailable, "busy"))
        );
        Assert.Equal("1 new", await ImportAsync("Name\nAda"));
    }
}
