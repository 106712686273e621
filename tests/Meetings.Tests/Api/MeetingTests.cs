using System.Text.RegularExpressions;

namespace Actors.Meetings.Tests.Api;

/// <summary>Tests the routes that create and read meetings, as the original specification defines them.</summary>
[Collection(MeetingCollection.Name)]
public sealed partial class MeetingTests(MeetingApi api) : IDisposable
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Removes this test's empty conferences from the fake BigBlueButton server. Otherwise, they would slow down the
    /// polling of that server in later tests.
    /// </summary>
    public void Dispose() => api.StandaloneBbb.RemoveEmptyConferences();

    [Fact]
    public async Task Create_ReturnsTheSpecifiedResponseBody()
    {
        var id = MeetingApi.NewIdempotentId();
        var data = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = id,
                create_parameters = new
                {
                    logoutURL = "https://portal/",
                    muteOnStart = true,
                    maxParticipants = 3,
                },
                metadata = new { start = "2026-11-23T10:00:00Z", place = new { room = "B" } },
            }
        );

        Assert.Equal(
            [
                "guid",
                "idempotent_id",
                "name",
                "created",
                "updated",
                "running",
                "last_time_running",
                "url",
                "is_running_url",
                "join_user_url",
                "join_agent_url",
                "metadata",
                "bbb_meeting_info",
                "wait_for_agent",
                "cancelled",
                "not_before",
                "not_after",
            ],
            data.AsObject().Select(member => member.Key)
        );
        Assert.Equal(
            (id, "RDV", false, (JsonNode?)null),
            ((string)data["idempotent_id"]!, (string)data["name"]!, (bool)data["running"]!, data["last_time_running"])
        );
        Assert.Matches(TimestampPattern(), (string)data["created"]!);
        var url = $"{api.Server.BaseAddress}bbb/sha256/meeting/{data["guid"]}/";
        Assert.Equal((url, url + "is-running/"), ((string)data["url"]!, (string)data["is_running_url"]!));
        Assert.Matches($"^{Regex.Escape(url)}join/user/[0-9a-f]{{32}}/$", (string)data["join_user_url"]!);
        Assert.Matches($"^{Regex.Escape(url)}join/agent/[0-9a-f]{{32}}/$", (string)data["join_agent_url"]!);
        Assert.Equal("""{"place":{"room":"B"},"start":"2026-11-23T10:00:00Z"}""", data["metadata"]!.ToJsonString());
        var conference = api.StandaloneBbb.Conferences[(string)data["guid"]!];
        var info = data["bbb_meeting_info"]!;
        Assert.Equal(
            (conference.CreateTime, "https://portal/", conference.InternalId),
            ((long)info["create_time"]!, (string)info["logout_url"]!, (string)info["internal_meeting_id"]!)
        );
        Assert.Equal(
            ("true", "3", "RDV"),
            (conference.Parameters["muteOnStart"], conference.Parameters["maxParticipants"], conference.Name)
        );
    }

    [Theory]
    [InlineData("sha1", 40)]
    [InlineData("sha256", 64)]
    [InlineData("sha384", 96)]
    [InlineData("sha512", 128)]
    public async Task Create_WithEachChecksumAlgorithm_Succeeds(string slug, int length)
    {
        var meeting = await api.CreateMeetingAsync(slug);

        var joined = await api.JoinConferenceAsync(meeting["join_user_url"]!);
        Assert.Equal(length, joined.Query[(joined.Query.IndexOf("checksum=", StringComparison.Ordinal) + 9)..].Length);
    }

    [Fact]
    public async Task Create_RepeatedWithSlashSeparatedKeys_ReturnsTheSameMeetingWithoutCallingBbb()
    {
        var id = MeetingApi.NewIdempotentId();
        var first = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = id,
                create_parameters = new { logoutURL = "https://portal/", a = "1" },
                user_full_name = "Ada",
            }
        );
        var calls = api.StandaloneBbb.GetCallCount("create");

        var second = await api.CreateMeetingAsync(
            new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["name"] = "RDV",
                ["idempotent_id"] = id,
                ["create_parameters/a"] = "1",
                ["create_parameters/logoutURL"] = "https://portal/",
                ["user_full_name"] = "Ada",
            }
        );

        Assert.Equal(first.ToJsonString(), second.ToJsonString());
        Assert.Equal(calls, api.StandaloneBbb.GetCallCount("create"));
    }

    [Fact]
    public async Task Create_WithTheSameIdAndDifferentContent_IsRejected()
    {
        var id = MeetingApi.NewIdempotentId();
        await api.CreateMeetingAsync(new { name = "RDV", idempotent_id = id });

        using var name = await api.PostMeetingAsync(new { name = "Autre", idempotent_id = id });
        using var parameters = await api.PostMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = id,
                create_parameters = new { record = true },
            }
        );

        await MeetingApi.AssertErrorAsync(name, HttpStatusCode.OK, "IdNotUnique");
        await MeetingApi.AssertErrorAsync(parameters, HttpStatusCode.OK, "IdNotUnique");
    }

    [Fact]
    public async Task Create_FiftyTimesConcurrently_CreatesOneMeeting()
    {
        var id = MeetingApi.NewIdempotentId();
        var calls = api.StandaloneBbb.GetCallCount("create");

        var meetings = await Task.WhenAll(
            Enumerable.Range(0, 50).Select(_ => api.CreateMeetingAsync(new { name = "RDV", idempotent_id = id }))
        );

        Assert.Single(meetings.Select(meeting => meeting.ToJsonString()).Distinct());
        Assert.Equal(1, api.StandaloneBbb.GetCallCount("create") - calls);
    }

    [Fact]
    public async Task Create_WithReservedParameters_IgnoresThem()
    {
        var data = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                create_parameters = new
                {
                    meetingID = "mine",
                    name = "mine",
                    checksum = "mine",
                    attendeePW = "mine",
                    MODERATORPW = "mine",
                    role = "mine",
                },
                join_user_parameters = new
                {
                    role = "MODERATOR",
                    meetingID = "mine",
                    password = "mine",
                    avatarURL = "https://a/",
                },
            }
        );

        var conference = api.StandaloneBbb.Conferences[(string)data["guid"]!];
        Assert.DoesNotContain("mine", conference.Parameters.Values);
        var joined = await api.JoinConferenceAsync(data["join_user_url"]!);
        Assert.Contains("role=VIEWER", joined.Query, StringComparison.Ordinal);
        Assert.Contains("avatarURL=https%3A%2F%2Fa%2F", joined.Query, StringComparison.Ordinal);
        Assert.DoesNotContain("mine", joined.Query, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Create_WithAWrongSecret_ReturnsChecksumError()
    {
        using var response = await api.PostMeetingAsync(
            new { name = "RDV", idempotent_id = MeetingApi.NewIdempotentId() },
            "wrong"
        );

        await MeetingApi.AssertErrorAsync(response, HttpStatusCode.OK, "ChecksumError");
    }

    [Theory]
    [InlineData(BbbFault.RedirectToHttps, "Redirected")]
    [InlineData(BbbFault.Status414, "RequestTooLong")]
    public async Task Create_WhenAProxyBlocksTheBbbCall_ReturnsAPermanentError(BbbFault fault, string kind)
    {
        api.StandaloneBbb.Fault = fault;
        try
        {
            using var response = await api.PostMeetingAsync(
                new { name = "RDV", idempotent_id = MeetingApi.NewIdempotentId() }
            );

            Assert.DoesNotContain(
                "checksum",
                await response.Content.ReadAsStringAsync(Cancellation),
                StringComparison.Ordinal
            );
            await MeetingApi.AssertErrorAsync(response, HttpStatusCode.OK, kind);
        }
        finally
        {
            api.StandaloneBbb.Fault = BbbFault.None;
        }
    }

    [Fact]
    public async Task Create_DuringSecretRotation_Succeeds()
    {
        var meeting = await api.CreateMeetingAsync("rolling");

        await api.JoinConferenceAsync(meeting["join_agent_url"]!);
    }

    [Theory]
    [InlineData("""{"idempotent_id":"1"}""")]
    [InlineData("""{"name":"","idempotent_id":"1"}""")]
    [InlineData("""{"name":"A ","idempotent_id":"1"}""")]
    [InlineData("""{"name":"RDV"}""")]
    [InlineData("""{"name":"RDV","idempotent_id":""}""")]
    [InlineData("""{"name":"RDV","idempotent_id":"1","create_parameters":[]}""")]
    [InlineData("""{"name":"RDV","idempotent_id":"1","create_parameters":{"a":{}}}""")]
    [InlineData("""{"name":"RDV","idempotent_id":"1","join_user_parameters/a":["x"]}""")]
    [InlineData("""{"name":[5],"idempotent_id":"1"}""")]
    [InlineData("""{"name":"RDV","idempotent_id":"1","metadata":"x"}""")]
    [InlineData("""{"name":"RDV","idempotent_id":"1","not_before":"soon"}""")]
    [InlineData(
        """{"name":"RDV","idempotent_id":"1","not_before":"2026-01-02T00:00:00Z","not_after":"2026-01-01T00:00:00Z"}"""
    )]
    [InlineData("""{"name":"\u0007","idempotent_id":"1"}""")]
    [InlineData("[]")]
    [InlineData("{")]
    [InlineData("")]
    public async Task Create_WithAnInvalidBody_ReturnsAnErrorWithStatus200(string body)
    {
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        using var response = await api.AdminClient.PostAsync("/bbb/sha256/meeting/".ToUri(), content, Cancellation);

        await MeetingApi.AssertErrorAsync(response, HttpStatusCode.OK, "Invalid");
    }

    [Theory]
    [InlineData("Bonjour,\r\n\tbienvenue.\n", 1)]
    [InlineData("é", 1_165)]
    public async Task Create_WithAWelcomeMessageThatFitsInAUrl_ForwardsIt(string text, int times)
    {
        var welcome = string.Concat(Enumerable.Repeat(text, times));

        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = new string('会', 64),
                idempotent_id = MeetingApi.NewIdempotentId(),
                create_parameters = new { welcome },
                join_user_parameters = new { welcome },
            },
            "sha512"
        );

        Assert.Equal(welcome, api.StandaloneBbb.Conferences[(string)meeting["guid"]!].Parameters["welcome"]);
        await api.JoinConferenceAsync(meeting["join_user_url"]!);
    }

    [Theory]
    [InlineData("create_parameters/welcome", 'é', 1_166, "create_parameters.welcome is too long")]
    [InlineData("join_agent_parameters/style", ' ', 3_000, "join_agent_parameters.style is too long")]
    [InlineData("create_parameters/welcome", '\a', 1, "create_parameters.welcome has a control character")]
    [InlineData("create_parameters/meta/a", 'a', 1, "create_parameters.meta must be a string")]
    [InlineData("create_parameters/", 'a', 1, "a name that is empty")]
    [InlineData("idempotent_id", '\n', 1, "on a single line")]
    public async Task Create_WithAnInvalidProperty_ReportsThePropertyAndTheReason(
        string member,
        char character,
        int times,
        string reason
    )
    {
        using var response = await api.PostMeetingAsync(
            new JsonObject
            {
                ["name"] = "RDV",
                ["idempotent_id"] = "1",
                [member] = new string(character, times),
            }
        );

        Assert.Contains(reason, await response.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        await MeetingApi.AssertErrorAsync(response, HttpStatusCode.OK, "Invalid");
    }

    [Fact]
    public async Task Create_WithMetadataAtTheMaximumDepth_Succeeds()
    {
        var body = new Dictionary<string, object>
        {
            ["name"] = "RDV",
            ["idempotent_id"] = MeetingApi.NewIdempotentId(),
            ["metadata/" + string.Join('/', Enumerable.Repeat("a", 61))] = 1,
        };

        var meeting = await api.CreateMeetingAsync(body);

        Assert.NotNull(meeting["metadata"]!["a"]!["a"]);
    }

    [Fact]
    public async Task Create_KeepsMarkupInTheName_AndShortensALongNameOnlyForBigBlueButton()
    {
        var markup = await api.CreateMeetingAsync(
            new { name = "<b>RDV</b> & \"co\"", idempotent_id = MeetingApi.NewIdempotentId() }
        );
        var @long = await api.CreateMeetingAsync(
            new { name = new string('é', 250), idempotent_id = MeetingApi.NewIdempotentId() }
        );

        Assert.Equal("<b>RDV</b> & \"co\"", api.StandaloneBbb.Conferences[(string)markup["guid"]!].Name);
        Assert.Equal(
            (250, 64),
            (((string)@long["name"]!).Length, api.StandaloneBbb.Conferences[(string)@long["guid"]!].Name.Length)
        );
    }

    [Fact]
    public async Task Create_WithoutAToken_ReturnsUnauthorizedInTheErrorEnvelope()
    {
        using var body = new StringContent("{}", Encoding.UTF8, "application/json");
        using var response = await api.AnonymousClient.PostAsync("/bbb/sha256/meeting/".ToUri(), body, Cancellation);

        await MeetingApi.AssertErrorAsync(response, HttpStatusCode.Unauthorized, "Unauthenticated");
    }

    [Fact]
    public async Task Request_WithAnUnknownSlugGuidOrKey_ReturnsNotFoundInTheErrorEnvelope()
    {
        var meeting = await api.CreateMeetingAsync();
        var url = (string)meeting["url"]!;
        using var slug = await api.PostMeetingAsync(new { name = "RDV", idempotent_id = "1" }, "nowhere");
        await MeetingApi.AssertErrorAsync(slug, HttpStatusCode.NotFound, "UnknownServer");
        foreach (
            var path in (string[])
                [
                    $"/bbb/sha256/meeting/{Guid.NewGuid()}/",
                    "/bbb/sha256/meeting/1999/",
                    $"/bbb/sha256/meeting/{Guid.NewGuid()}/is-running/",
                    $"/bbb/sha1/meeting/{meeting["guid"]}/",
                    $"{url}join/user/2b2111/",
                    $"{url}join/agent/{((string)meeting["join_user_url"]!).Split('/')[^2]}/",
                    $"{url}ended/2b2111/",
                    $"/bbb/sha256/meeting/{Guid.NewGuid()}/join/user/2b2111/",
                ]
        )
        {
            using var response = await api.AnonymousClient.GetAsync(path.ToUri(), Cancellation);
            await MeetingApi.AssertErrorAsync(response, HttpStatusCode.NotFound, "UnknownMeeting");
        }
    }

    [Fact]
    public async Task Get_WithoutAToken_OmitsSecrets()
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                create_parameters = new { logoutURL = "https://portal/secret" },
            }
        );
        var conference = api.StandaloneBbb.Conferences[(string)meeting["guid"]!];

        using var anonymous = await api.AnonymousClient.GetAsync((string)meeting["url"]!, Cancellation);
        var body = await anonymous.Content.ReadAsStringAsync(Cancellation);
        using var admin = await api.AdminClient.GetAsync((string)meeting["url"]!, Cancellation);

        Assert.Equal(meeting.ToJsonString(), (await admin.ReadJsonAsync())["data"]!.ToJsonString());
        Assert.Contains((string)meeting["join_user_url"]!, body, StringComparison.Ordinal);
        foreach (
            var secret in (string[])
                [
                    "join_agent_url",
                    "agent/",
                    conference.AttendeePassword,
                    conference.ModeratorPassword,
                    "https://portal/secret",
                    "create_parameters",
                ]
        )
        {
            Assert.DoesNotContain(secret, body, StringComparison.Ordinal);
        }
    }

    [GeneratedRegex(@"^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}Z$", RegexOptions.NonBacktracking)]
    private static partial Regex TimestampPattern();
}
