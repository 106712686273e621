namespace Actors.Meetings.Tests.Api;

/// <summary>Tests moving and cancelling meetings, and waiting for the agent.</summary>
[Collection(MeetingCollection.Name)]
public sealed class AppointmentTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Reschedule_ThenRepeatedCreateRequests_KeepsTheMoveAndTheLinks()
    {
        var body = new
        {
            name = "RDV",
            idempotent_id = MeetingApi.NewIdempotentId(),
            metadata = new { start = "2099-05-06T10:00:00Z" },
            not_before = "2099-05-06T09:50:00Z",
            not_after = "2099-05-06T12:00:00Z",
        };
        var linkBody = new
        {
            id = "marie",
            name = "Marie",
            not_before = "2099-05-06T09:55:00Z",
        };
        var meeting = await api.CreateMeetingAsync(body);
        var link = (await api.PostAsync($"{meeting["url"]}links", linkBody))!;
        var soon = TimeProvider.System.GetUtcNow().AddMinutes(2);

        await api.PostAsync(
            $"{meeting["url"]}reschedule",
            new
            {
                start = Times.Format(soon),
                duration = "45",
                name = "A form",
            }
        );

        var repeated = await api.CreateMeetingAsync(body);
        var repeatedLink = (await api.PostAsync($"{meeting["url"]}links", linkBody))!;
        Assert.Equal("RDV", (string?)repeated["name"]);
        Assert.Equal(Times.Format(soon), (string?)repeated["metadata"]!["start"]);
        Assert.Equal(Times.Format(soon.AddHours(2)), (string?)repeated["not_after"]);
        Assert.Equal(Times.Format(soon.AddMinutes(-5)), (string?)repeatedLink["not_before"]);
        await api.JoinConferenceAsync(link["url"]!);
        await api.JoinConferenceAsync(meeting["join_user_url"]!);
        using var different = await api.PostMeetingAsync(body with { name = "Another" });
        await MeetingApi.AssertErrorAsync(different, HttpStatusCode.OK, "IdNotUnique");
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"start":"soon"}""")]
    [InlineData("""{"start":"2099-01-01"}""")]
    [InlineData("""{"start":"2099-01-01T10:00:00Z","not_before":"2099-02-01"}""")]
    [InlineData("""{"start":"2001-01-01T10:00:00Z"}""")]
    [InlineData("""{"start":"9999-12-31T23:59:00Z"}""")]
    [InlineData("""{"start":"2099-01-01T10:00:00Z","duration":0}""")]
    [InlineData("""{"start":"2099-01-01T10:00:00Z","not_after":"2099-01-01T09:00:00Z"}""")]
    public async Task Reschedule_WithAnInvalidBody_IsRejected(string body)
    {
        var meeting = await api.CreateMeetingAsync();

        using var response = await api.AdminClient.PostAsJsonAsync(
            $"{meeting["url"]}reschedule",
            JsonNode.Parse(body),
            Cancellation
        );

        await MeetingApi.AssertErrorAsync(response, HttpStatusCode.OK, "Invalid");
    }

    [Theory]
    [InlineData("""{"start":"01/02/2099 10:00"}""", "metadata.start")]
    [InlineData("""{"start":"2099-02-01"}""", "metadata.start")]
    [InlineData("""{"start":"9999-12-31T23:59:59Z"}""", "metadata.start")]
    [InlineData("""{"Start":"2099-02-01T10:00:00Z"}""", "metadata.start")]
    [InlineData("""{"start":"2099-02-01T10:00:00Z","duration":"1h"}""", "metadata.duration")]
    public async Task Create_WithAnUnusablePlan_WarnsAboutIt(string metadata, string expected)
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                metadata = JsonNode.Parse(metadata),
            }
        );

        var warning = Assert.Single(meeting["warnings"]!.AsArray());
        Assert.Contains(expected, (string)warning!, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cancel_Repeated_MakesEveryLinkAndTheLobbySaySo()
    {
        var meeting = await api.CreateMeetingAsync();
        var link = (await api.PostAsync($"{meeting["url"]}links", new { id = "marie", name = "Marie" }))!;

        await api.PostAsync($"{meeting["url"]}cancel");
        await api.PostAsync($"{meeting["url"]}cancel");

        foreach (var url in new[] { link["url"]!, meeting["join_user_url"]!, meeting["join_agent_url"]! })
        {
            using var join = await api.RequestJoinLinkAsync(url, "application/json");
            await MeetingApi.AssertErrorAsync(join, HttpStatusCode.Gone, "Cancelled");
        }

        await api.WaitForLobbyAsync(meeting, lobby => (bool)lobby["cancelled"]!);
    }

    [Fact]
    public async Task User_OfAMeetingThatWaitsForTheAgent_JoinsOnlyAfterTheAgent()
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                wait_for_agent = true,
            }
        );
        var link = (await api.PostAsync($"{meeting["url"]}links", new { id = "marie", name = "Marie" }))!;
        foreach (var url in new[] { link["url"]!, meeting["join_user_url"]! })
        {
            using var refused = await api.RequestJoinLinkAsync(url, "application/json");
            await MeetingApi.AssertErrorAsync(refused, HttpStatusCode.Forbidden, "WaitingForAgent");
        }

        using var page = await api.RequestJoinLinkAsync(link["url"]!);
        Assert.StartsWith($"/meeting/{meeting["guid"]}#link=", $"{page.Headers.Location}", StringComparison.Ordinal);

        await api.JoinConferenceAsync(meeting["join_agent_url"]!);

        await api.WaitForLobbyAsync(meeting, lobby => (bool)lobby["waitsForAgent"]! && (bool)lobby["agentPresent"]!);
        await api.JoinConferenceAsync(link["url"]!);

        await api.PostAsync($"{meeting["url"]}end");
        await api.WaitForLobbyAsync(meeting, lobby => (bool)lobby["agentHasLeft"]!);
    }
}
