namespace Actors.Meetings.Tests.Api;

/// <summary>Tests the hosts in the list of meetings, and the warnings about their clashes.</summary>
[Collection(MeetingCollection.Name)]
public sealed class DoubleBookingTests(MeetingApi api)
{
    private readonly string _host = $"Hélène {Guid.NewGuid():N}";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task List_FilteredByAHostsNameOrId_HasOnlyTheirMeetingsWithTheCallersId()
    {
        var meeting = await CreateAsync("09:00");
        await CreateAsync("09:00");
        await AddHostAsync(meeting);
        await PostAsync($"/api/meetings/{meeting["id"]}/reschedule", new { start = meeting["start"], duration = 50 });

        var row = Assert.Single(await ListAsync(_host.Replace('é', 'e')))!;

        Assert.Equal(
            $"{meeting["publicId"]} {meeting["idempotentId"]} {_host} 50 false",
            $"{row["publicId"]} {row["idempotentId"]} {row["host"]} {row["duration"]} {row["doubleBooked"]}"
        );
        Assert.Single(await ListAsync((string)row["hostIds"]![0]!));
        Assert.Empty(await ListAsync("No one\0"));
    }

    [Fact]
    public async Task Host_WithOverlappingMeetings_IsAcceptedAndReportedUntilOneMakesRoom()
    {
        var first = await CreateAsync("09:00");
        var second = await CreateAsync("09:15");
        var path = $"/api/meetings/{second["id"]}/reschedule";
        Assert.Empty((await AddHostAsync(first))["clashes"]!.AsArray());

        var clash = Assert.Single((await AddHostAsync(second))["clashes"]!.AsArray())!;

        Assert.Equal(["host", "start", "end"], clash.AsObject().Select(member => member.Key));
        Assert.Equal((DateTimeOffset)first["start"]!, (DateTimeOffset)clash["start"]!);
        Assert.Equal(2, (await ListAsync(_host)).Count(row => (bool)row!["doubleBooked"]!));
        Assert.False((bool)(await PostAsync(path, new { start = "2099-03-02T09:30:00Z" }))["doubleBooked"]!);
        var longer = await PostAsync(
            $"/api/meetings/{first["id"]}/reschedule",
            new { start = first["start"], duration = 31 }
        );
        Assert.True((bool)longer["doubleBooked"]!);
        await api.PostAsync($"/bbb/sha256/meeting/{first["id"]}/cancel");
        Assert.DoesNotContain(await ListAsync(_host), row => (bool)row!["doubleBooked"]!);
    }

    [Fact]
    public async Task PasserellesRoutes_ForADoubleBookedHost_Warn()
    {
        await AddHostAsync(await CreateAsync("09:00"));
        var path = $"/bbb/sha256/meeting/{(await CreateAsync("09:00"))["id"]}";

        var link = await api.PostAsync(
            $"{path}/links",
            new
            {
                id = "host",
                name = _host,
                role = "agent",
            }
        );
        var overlapping = await api.PostAsync($"{path}/reschedule", new { start = "2099-03-02T09:10:00Z" });
        var free = await api.PostAsync($"{path}/reschedule", new { start = "2099-03-02T11:00:00Z" });

        var warning = $"{_host} has another meeting from 2099-03-02T09:00:00Z to 2099-03-02T09:30:00Z.";
        Assert.Equal(warning, (string?)link!["warnings"]![0]);
        Assert.Equal(warning, (string?)overlapping!["warnings"]![0]);
        Assert.Null(free!["warnings"]);
    }

    private Task<JsonNode> CreateAsync(string time) =>
        PostAsync(
            "/api/meetings",
            new
            {
                slug = "sha256",
                idempotentId = MeetingApi.NewIdempotentId(),
                name = "RDV",
                start = $"2099-03-02T{time}:00Z",
                duration = 30,
            }
        );

    private Task<JsonNode> AddHostAsync(JsonNode meeting) =>
        PostAsync(
            $"/api/meetings/{meeting["id"]}/links",
            new
            {
                id = "host",
                name = _host,
                role = "agent",
            }
        );

    private async Task<JsonArray> ListAsync(string host)
    {
        var path = $"/api/meetings?host={Uri.EscapeDataString(host)}";
        return (await api.AdminClient.GetFromJsonAsync<JsonNode>(path, Cancellation))!["items"]!.AsArray();
    }

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await api.AdminClient.PostAsJsonAsync(path, body, Cancellation);
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }
}
