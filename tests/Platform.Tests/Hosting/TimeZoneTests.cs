namespace Actors.Platform.Tests.Hosting;

public sealed class TimeZoneTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Timestamp_WithoutAnOffset_UsesTheConfiguredZoneAndMustBeIso8601()
    {
        await using var api = new ApiFactory { Settings = { ["Permits:TimeZone"] = "Asia/Tokyo" } };
        using var staff = api.CreateClientWithToken();
        var dossier = new SampleDossier().WithDates(starts: null, ends: null);
        var certificate = Guid.NewGuid();
        await SendAsync("PUT /api/campaigns/fair", """{"name":"Fair"}""");
        await SendAsync($"PUT /api/dossiers/{dossier.Key}", dossier.ToString());
        var alert = JsonNode.Parse(await SendAsync($"GET /api/dossiers/{dossier.Key}"))!["alerts"]![0]!["code"];
        var saved = $"GET /api/campaigns/fair/certificates/{certificate}";
        (string Route, string Member, string More, string? ShownBy)[] cases =
        [
            ($"POST /qrcode/fair/save-certificate/{certificate}", "validity_end", "\"data\":{}", saved),
            (
                $"POST /qrcode/fair/save-reader/{certificate}",
                "validityEnd",
                "\"name\":\"A\"",
                $"GET /qrcode/fair/get-reader/{certificate}"
            ),
            ($"PATCH /api/alerts/{dossier.Key}/{alert}", "snoozedUntil", "\"comment\":\"a\"", null),
        ];
        foreach (var (route, member, more, shownBy) in cases)
        {
            // The error names a property by its documented spelling.
            var documentedName = member == "validityEnd" ? "validity_end" : member;
            Assert.Contains(
                $"{documentedName}. Use ISO 8601 for times",
                await SendAsync(route, $$"""{"{{member}}":"01/07/2127 10:00",{{more}}}"""),
                StringComparison.Ordinal
            );
            var response = await SendAsync(route, $$"""{"{{member}}":"2127-07-01 10:00",{{more}}}""");
            Assert.Contains(
                "2127-07-01T01:00:00",
                shownBy is null ? response : await SendAsync(shownBy),
                StringComparison.Ordinal
            );
        }

        await SendAsync(
            "POST /api/campaigns/fair/certificates/batch",
            $"id,validityEnd\n{certificate},2128-07-01 10:00",
            "text/csv"
        );
        Assert.Contains("2128-07-01T01:00:00", await SendAsync(saved), StringComparison.Ordinal);

        async Task<string> SendAsync(string route, string? body = null, string type = "application/json")
        {
            using var request = new HttpRequestMessage(HttpMethod.Parse(route.Split(' ')[0]), route.Split(' ')[1]);
            request.Content = body is null ? null : new StringContent(body, Encoding.UTF8, type);
            using var response = await staff.SendAsync(request, Cancellation);
            return await response.Content.ReadAsStringAsync(Cancellation);
        }
    }
}
