namespace Actors.Meetings.Tests.Api;

/// <summary>Tests personal join links.</summary>
[Collection(MeetingCollection.Name)]
public sealed class LinkTests(MeetingApi api) : IDisposable
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Removes this test's empty conferences from the fake BigBlueButton server. Otherwise, they would slow down the
    /// polling of that server in later tests.
    /// </summary>
    public void Dispose() => api.StandaloneBbb.RemoveEmptyConferences();

    [Fact]
    public async Task MultiUseLink_JoinsWithTheParticipantNameStoredInTheLink()
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                user_full_name = "Usager n° 7",
            }
        );
        var link = await AddLinkAsync(meeting, new { id = "marie", name = "Marie <Dupont>" });

        var first = await api.JoinConferenceAsync(link["url"]!, "?fullName=Somebody");
        var second = await api.JoinConferenceAsync(link["url"]!);

        Assert.Equal([("Marie <Dupont>", "VIEWER"), ("Marie <Dupont>", "VIEWER")], GetParticipants(meeting));
        Assert.Equal(GetUserId(first), GetUserId(second));
        var listed = Assert.Single(await ListLinksAsync(meeting))!;
        Assert.NotNull((string?)listed["first_used"]);
        Assert.Equal(
            (2, "user", "multi", (string)link["url"]!),
            ((int)listed["joined"]!, (string)listed["role"]!, (string)listed["use"]!, (string)listed["url"]!)
        );
    }

    [Theory]
    [InlineData("", "de")]
    [InlineData("?language=es", "es")]
    public async Task Link_OpensInTheInvitationsLanguage_UnlessTheGuestSelectsAnother(string query, string expected)
    {
        var guest = new
        {
            id = "m",
            name = "Marie",
            locale = "de",
            use = "single",
        };
        var link = await AddLinkAsync(await api.CreateMeetingAsync(), guest);

        using var page = await api.RequestJoinLinkAsync(link["url"]!, query: query);

        var html = await page.Content.ReadAsStringAsync(Cancellation);
        Assert.Contains($"<html lang=\"{expected}\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Link_OpenedEarly_LeadsToTheLobbyInTheInvitationsLanguage()
    {
        var guest = new
        {
            id = "m",
            name = "Marie",
            locale = "de",
            not_before = FormatTimeHoursFromNow("2"),
        };
        var link = await AddLinkAsync(await api.CreateMeetingAsync(), guest);

        using var redirect = await api.RequestJoinLinkAsync(link["url"]!);

        Assert.Contains("?language=de#link=", $"{redirect.Headers.Location}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "fr")]
    [InlineData("de", "de")]
    public async Task AddLink_UsesTheGivenLocaleOrTheDefault(string? locale, string expected)
    {
        var meeting = await api.CreateMeetingAsync();

        var link = await AddLinkAsync(
            meeting,
            new
            {
                id = "marie",
                name = "Marie",
                locale,
            }
        );

        Assert.Equal(expected, (string?)link["locale"]);
    }

    [Fact]
    public async Task AgentLink_JoinsAsModerator()
    {
        var meeting = await api.CreateMeetingAsync();
        var (one, other) = (
            await AddLinkAsync(
                meeting,
                new
                {
                    id = "a",
                    name = "Guichet 4",
                    role = "agent",
                }
            ),
            await AddLinkAsync(meeting, new { id = "b", name = "Ada" })
        );

        var (agent, user) = (await api.JoinConferenceAsync(one["url"]!), await api.JoinConferenceAsync(other["url"]!));

        Assert.Equal([("Guichet 4", "MODERATOR"), ("Ada", "VIEWER")], GetParticipants(meeting));
        Assert.NotEqual(GetUserId(agent), GetUserId(user));
    }

    [Fact]
    public async Task SingleUseLink_OpenedButNotConfirmed_IsNotUsedUp()
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(
            meeting,
            new
            {
                id = "m",
                name = "Marie",
                use = "single",
            }
        );

        using var opened = await api.RequestJoinLinkAsync(link["url"]!);
        using var jsonResponse = await api.RequestJoinLinkAsync(link["url"]!, "*/*");

        Assert.Equal(
            (HttpStatusCode.OK, "text/html"),
            (opened.StatusCode, opened.Content.Headers.ContentType!.MediaType)
        );
        Assert.Contains("Marie", await opened.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        await MeetingApi.AssertErrorAsync(jsonResponse, HttpStatusCode.Conflict, "NeedsConfirmation");
        Assert.Empty(GetParticipants(meeting));
        Assert.Null((string?)Assert.Single(await ListLinksAsync(meeting))!["first_used"]);
    }

    [Fact]
    public async Task SingleUseLink_AfterUse_WorksOnlyInTheSameBrowser()
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(
            meeting,
            new
            {
                id = "m",
                name = "Marie",
                use = "single",
            }
        );

        using var first = await ConfirmJoinAsync(link, cookie: null);
        using var again = await ConfirmJoinAsync(link, first.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        using var other = await ConfirmJoinAsync(link, cookie: null);
        using var browser = await api.RequestJoinLinkAsync(link["url"]!);

        Assert.Equal((HttpStatusCode.Redirect, HttpStatusCode.Redirect), (first.StatusCode, again.StatusCode));
        await MeetingApi.AssertErrorAsync(other, HttpStatusCode.Gone, "Used");
        Assert.Equal(
            (HttpStatusCode.Gone, "text/html"),
            (browser.StatusCode, browser.Content.Headers.ContentType!.MediaType)
        );
    }

    [Fact]
    public async Task Link_WhenOpened_DoesNotLeakItsKey()
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(
            meeting,
            new
            {
                id = "m",
                name = "Marie <script>",
                use = "single",
            }
        );
        var url = new Uri((string)link["url"]!);

        using var page = await api.RequestJoinLinkAsync(link["url"]!);
        using var pressed = await ConfirmJoinAsync(link, cookie: null, "text/html");

        var cookie = page.Headers.GetValues("Set-Cookie").Single();
        Assert.All(["httponly", "samesite=lax", "path=/"], part =>
            Assert.Contains(part, cookie, StringComparison.OrdinalIgnoreCase)
        );
        Assert.DoesNotContain(url.Segments[^1], cookie, StringComparison.Ordinal);
        Assert.All([page, pressed], response =>
        {
            Assert.Equal("no-referrer", response.Headers.GetValues("Referrer-Policy").Single());
            Assert.Contains(
                "frame-ancestors 'none'",
                response.Headers.GetValues("Content-Security-Policy").Single(),
                StringComparison.Ordinal
            );
            Assert.True(response.Headers.CacheControl!.NoStore);
        });
        Assert.Contains(
            "Marie &lt;script&gt;",
            await page.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            $"0;url={api.StandaloneBbb.Address}api/join?",
            pressed.Headers.GetValues("Refresh").Single(),
            StringComparison.Ordinal
        );
        await Eventually.TrueAsync(() => api.Server.Log.Contains("/join/link/{", StringComparison.Ordinal));
        Assert.DoesNotContain(url.Segments[^1].TrimEnd('/'), api.Server.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AgentLink_BeforeTheMeetingOpens_CanJoin()
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                not_before = FormatTimeHoursFromNow("1"),
            }
        );
        var (agent, user) = (
            await AddLinkAsync(
                meeting,
                new
                {
                    id = "a",
                    name = "Guichet 4",
                    role = "agent",
                }
            ),
            await AddLinkAsync(meeting, new { id = "b", name = "Ada" })
        );

        using var early = await api.RequestJoinLinkAsync(user["url"]!, "*/*");
        await MeetingApi.AssertErrorAsync(early, HttpStatusCode.Forbidden, "TooEarly");
        await api.JoinConferenceAsync(agent["url"]!);

        Assert.Null((string?)(await GetLobbyAsync(meeting, agent))["opens"]);
        Assert.NotNull((string?)(await GetLobbyAsync(meeting, user))["opens"]);
    }

    [Fact]
    public async Task Lobby_ForALinkWithItsOwnStartTime_OpensExactlyThen()
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                metadata = new { start = FormatTimeHoursFromNow("5") },
            }
        );
        var own = FormatTimeHoursFromNow("1");

        var lobby = await GetLobbyAsync(
            meeting,
            await AddLinkAsync(
                meeting,
                new
                {
                    id = "m",
                    name = "Marie",
                    not_before = own,
                }
            )
        );

        Assert.Equal(
            DateTimeOffset.Parse(own!, System.Globalization.CultureInfo.InvariantCulture),
            DateTimeOffset.Parse((string)lobby["opens"]!, System.Globalization.CultureInfo.InvariantCulture)
        );
        Assert.Equal(
            ("Marie", true, false),
            ((string)lobby["person"]!, (bool)lobby["opensStrictly"]!, (bool)lobby["asksName"]!)
        );
    }

    [Fact]
    public async Task SingleUseLink_UsedConcurrently_AdmitsOneVisitor()
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(
            meeting,
            new
            {
                id = "m",
                name = "Marie",
                use = "single",
            }
        );

        var responses = await Task.WhenAll(Enumerable.Range(0, 30).Select(_ => ConfirmJoinAsync(link, cookie: null)));

        Assert.Single(responses, response => response.StatusCode is HttpStatusCode.Redirect);
        Assert.All(responses.Where(response => response.StatusCode is not HttpStatusCode.Redirect), response =>
            Assert.Equal(HttpStatusCode.Gone, response.StatusCode)
        );
    }

    [Fact]
    public async Task Link_RevokedAndRecreated_HasANewUrl()
    {
        var meeting = await api.CreateMeetingAsync();
        var first = await AddLinkAsync(meeting, new { id = "m", name = "Marie" });
        using var gone = await api.AdminClient.DeleteAsync($"{meeting["url"]}links/m/".ToUri(), Cancellation);
        using var goneAgain = await api.AdminClient.DeleteAsync($"{meeting["url"]}links/m/".ToUri(), Cancellation);
        var second = await AddLinkAsync(meeting, new { id = "m", name = "Marie" });

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK), (gone.StatusCode, goneAgain.StatusCode));
        Assert.NotEqual((string)first["url"]!, (string)second["url"]!);
        using var page = await api.RequestJoinLinkAsync(first["url"]!);
        Assert.Equal(
            (HttpStatusCode.Gone, "text/html"),
            (page.StatusCode, page.Content.Headers.ContentType!.MediaType)
        );
        await api.JoinConferenceAsync(second["url"]!);
        Assert.Equal(2, (await ListLinksAsync(meeting)).Count);
    }

    [Fact]
    public async Task AddLink_WithTheSameId_IsIdempotent_AndRejectsDifferentContent()
    {
        var meeting = await api.CreateMeetingAsync();
        var links = await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(_ =>
                    AddLinkAsync(
                        meeting,
                        new
                        {
                            id = "m",
                            name = "Marie",
                            use = "multi",
                        }
                    )
                )
        );

        Assert.Single(links.Select(link => (string)link["url"]!).Distinct());
        using var other = await PostLinkAsync(meeting, new { id = "m", name = "Nora" });
        await MeetingApi.AssertErrorAsync(other, HttpStatusCode.OK, "IdNotUnique");
    }

    [Fact]
    public async Task AddLink_BeyondTheLimit_IsRefusedUntilALinkIsRevoked()
    {
        var meeting = await api.CreateMeetingAsync();
        for (var i = 0; i < MeetingApi.MaxLinks; i++)
        {
            await AddLinkAsync(meeting, new { id = $"p{i}", name = "P" });
        }

        using var full = await PostLinkAsync(meeting, new { id = "more", name = "P" });
        await MeetingApi.AssertErrorAsync(full, HttpStatusCode.OK, "TooManyLinks");
        using var gone = await api.AdminClient.DeleteAsync($"{meeting["url"]}links/p0/".ToUri(), Cancellation);
        await AddLinkAsync(meeting, new { id = "more", name = "P" });
        Assert.Equal(MeetingApi.MaxLinks, (await ListLinksAsync(meeting)).Count);
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("{")]
    [InlineData("""{"id":"a"}""")]
    [InlineData("""{"id":"","name":"b"}""")]
    [InlineData("""{"id":[1],"name":"b"}""")]
    [InlineData("""{"id":"a\nc","name":"b"}""")]
    [InlineData("""{"id":"a","name":["b"]}""")]
    [InlineData("""{"id":"a","name":"b","role":"root"}""")]
    [InlineData("""{"id":"a","name":"b","use":2}""")]
    [InlineData("""{"id":"a","name":"b","locale":"xx"}""")]
    [InlineData("""{"id":"a","name":"b","email":"nobody"}""")]
    [InlineData("""{"id":"a","name":"b","email":"a@example.org\r\nBcc: b@example.org"}""")]
    [InlineData("""{"id":"a","name":"b","invite":true}""")]
    [InlineData("""{"id":"a","name":"b","invite":"yes","email":"a@example.org"}""")]
    [InlineData("""{"id":"a","name":"b","not_before":"soon"}""")]
    [InlineData("""{"id":"a","name":"b","not_before":"2026-01-02T00:00:00Z","not_after":"2026-01-01T00:00:00Z"}""")]
    [InlineData("""{"id":"a","name":"b","user":{"a":{"b":{"c":{"d":1}}}}}""")]
    [InlineData("""{"id":"a","id":"b","name":"c"}""")]
    [InlineData("""{"id":"a","name":"b"}{"id":"c","name":"d"}""")]
    public async Task AddLink_WithAnInvalidBody_IsRejected(string body)
    {
        var meeting = await api.CreateMeetingAsync();
        using var content = new StringContent(body, System.Text.Encoding.UTF8, "application/json");

        using var response = await api.AdminClient.PostAsync($"{meeting["url"]}links/".ToUri(), content, Cancellation);

        await MeetingApi.AssertErrorAsync(response, HttpStatusCode.OK, "Invalid");
        Assert.Empty(await ListLinksAsync(meeting));
    }

    [Fact]
    public async Task AddLink_WithAnOverlongIdOrBody_IsRefused()
    {
        var meeting = await api.CreateMeetingAsync();
        using var longId = await PostLinkAsync(meeting, new { id = new string('x', 251), name = "b" });
        using var longBody = await PostLinkAsync(
            meeting,
            new
            {
                id = "a",
                name = "b",
                user = new string('x', 20_000),
            }
        );

        await MeetingApi.AssertErrorAsync(longId, HttpStatusCode.OK, "Invalid");
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, longBody.StatusCode);
    }

    [Theory]
    [InlineData("1", null, "TooEarly")]
    [InlineData(null, "-1", "TooLate")]
    public async Task Link_OutsideItsTimeWindow_DoesNotJoin(string? opens, string? closes, string kind)
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(
            meeting,
            new
            {
                id = "m",
                name = "Marie",
                role = "agent",
                not_before = FormatTimeHoursFromNow(opens),
                not_after = FormatTimeHoursFromNow(closes),
            }
        );

        using var jsonResponse = await api.RequestJoinLinkAsync(link["url"]!, "*/*");
        using var browser = await api.RequestJoinLinkAsync(link["url"]!);

        await MeetingApi.AssertErrorAsync(jsonResponse, HttpStatusCode.Forbidden, kind);
        if (kind == "TooEarly")
        {
            Assert.Equal(HttpStatusCode.Redirect, browser.StatusCode);
            Assert.StartsWith(
                $"/meeting/{meeting["guid"]}#link=",
                browser.Headers.Location!.ToString(),
                StringComparison.Ordinal
            );
        }
        else
        {
            Assert.Equal(
                (HttpStatusCode.Forbidden, "text/html"),
                (browser.StatusCode, browser.Content.Headers.ContentType!.MediaType)
            );
        }
    }

    [Fact]
    public async Task LinkRoutes_WithoutAToken_ReturnUnauthorized()
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(meeting, new { id = "m", name = "Marie" });
        var anonymous = (await api.GetDataAsync(meeting["url"]!)).ToJsonString();
        using var list = await api.AnonymousClient.GetAsync($"{meeting["url"]}links/", Cancellation);
        using var add = await api.AnonymousClient.PostAsJsonAsync(
            $"{meeting["url"]}links/",
            new { id = "n", name = "n" },
            Cancellation
        );
        using var revoke = await api.AnonymousClient.DeleteAsync($"{meeting["url"]}links/m/", Cancellation);
        using var invite = await api.AnonymousClient.PostAsync(
            $"{meeting["url"]}links/m/invitation/",
            content: null,
            Cancellation
        );

        Assert.DoesNotContain((string)link["url"]!, anonymous, StringComparison.Ordinal);
        Assert.All([list, add, revoke, invite], response =>
            Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode)
        );
    }

    [Theory]
    [InlineData("0-00000000000000000000000000000000")]
    [InlineData("1-00000000000000000000000000000000")]
    [InlineData("1-")]
    [InlineData("-1")]
    [InlineData("99999999999-a")]
    [InlineData("nonsense")]
    public async Task Link_WithAWrongKey_ReturnsNotFound(string key)
    {
        var meeting = await api.CreateMeetingAsync();
        await AddLinkAsync(meeting, new { id = "m", name = "Marie" });

        using var response = await api.RequestJoinLinkAsync($"{meeting["url"]}join/link/{key}/", "*/*");

        await MeetingApi.AssertErrorAsync(response, HttpStatusCode.NotFound, "UnknownMeeting");
    }

    [Fact]
    public async Task LinkRoutes_ForAnUnknownMeetingOrLink_ReturnNotFound()
    {
        var meeting = await api.CreateMeetingAsync();
        var unknownMeetingUrl = ((string)meeting["url"]!).Replace(
            (string)meeting["guid"]!,
            Guid.NewGuid().ToString("D"),
            StringComparison.Ordinal
        );
        using var add = await api.AdminClient.PostAsJsonAsync(
            $"{unknownMeetingUrl}links/".ToUri(),
            new { id = "m", name = "M" },
            Cancellation
        );
        using var list = await api.AdminClient.GetAsync($"{unknownMeetingUrl}links/".ToUri(), Cancellation);
        using var revoke = await api.AdminClient.DeleteAsync($"{meeting["url"]}links/m/".ToUri(), Cancellation);
        using var invite = await api.AdminClient.PostAsync(
            $"{meeting["url"]}links/m/invitation/".ToUri(),
            content: null,
            Cancellation
        );

        await MeetingApi.AssertErrorAsync(add, HttpStatusCode.NotFound, "UnknownMeeting");
        await MeetingApi.AssertErrorAsync(list, HttpStatusCode.NotFound, "UnknownMeeting");
        await MeetingApi.AssertErrorAsync(revoke, HttpStatusCode.NotFound, "UnknownLink");
        await MeetingApi.AssertErrorAsync(invite, HttpStatusCode.NotFound, "UnknownLink");
    }

    [Theory]
    [InlineData("user", "single")]
    [InlineData("user", "multi")]
    [InlineData("agent", "single")]
    public async Task PersonalLink_WithoutItsKey_DoesNotLeadToTheSharedLink(string role, string use)
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(
            meeting,
            new
            {
                id = "m",
                name = "Marie",
                role,
                use,
            }
        );
        var sharedKey = $"{meeting["join_user_url"]}".Split('/')[^2];

        Assert.DoesNotContain(sharedKey, $"{await GetLobbyAsync(meeting, link)}", StringComparison.Ordinal);
        await AssertIdDoesNotAdmitAsync();
        using var revoked = await api.AdminClient.DeleteAsync($"{meeting["url"]}links/m", Cancellation);
        await AssertIdDoesNotAdmitAsync();

        var shared = await GetLobbyAsync(meeting, new JsonObject { ["url"] = $"{meeting["join_user_url"]}" });
        await api.JoinConferenceAsync(shared["joinUrl"]!);

        async Task AssertIdDoesNotAdmitAsync()
        {
            var path = $"/api/meetings/{meeting["guid"]}/lobby";
            using var lobby = await api.AnonymousClient.GetAsync(path, Cancellation);
            using var visit = await api.AnonymousClient.PutAsync(
                $"{path}/{Guid.NewGuid()}",
                content: null,
                Cancellation
            );
            var details = await api.AnonymousClient.GetStringAsync($"{meeting["url"]}", Cancellation);
            Assert.DoesNotContain(sharedKey, details, StringComparison.Ordinal);
            Assert.All([lobby, visit], response => Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode));
        }
    }

    [Theory]
    [InlineData("links/m/invitation")]
    [InlineData("reschedule")]
    public async Task StolenLink_AfterEachRenewal_StaysUsedAndDoesNotRevealTheNewOne(string renewal)
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(
            meeting,
            new
            {
                id = "m",
                name = "Marie",
                use = "single",
                email = "m@example.org",
            }
        );
        var stolen = link;
        for (var day = 1; day <= 2; day++)
        {
            using var theft = await ConfirmJoinAsync(link, "actors-visitor=thief");
            Assert.Equal(HttpStatusCode.Redirect, theft.StatusCode);

            await api.PostAsync($"{meeting["url"]}{renewal}", new { start = $"2099-01-0{day}T10:00:00Z" });

            using var sameBrowser = await ConfirmJoinAsync(link, "actors-visitor=thief");
            using var otherBrowser = await ConfirmJoinAsync(stolen, cookie: null);
            await MeetingApi.AssertErrorAsync(sameBrowser, HttpStatusCode.Gone, "Used");
            await MeetingApi.AssertErrorAsync(otherBrowser, HttpStatusCode.Gone, "Used");
            link = Assert.Single(await ListLinksAsync(meeting))!;
            Assert.NotNull(link["first_used"]);
        }

        await api.PostAsync($"{meeting["url"]}cancel");
        Assert.Equal((string?)stolen["url"], (string?)(await GetLobbyAsync(meeting, stolen))["joinUrl"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task SingleUseLink_InTheSameBrowser_DoesNotOpenTheNextConference(bool isEndedByStaff)
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(
            meeting,
            new
            {
                id = "j",
                name = "Jayden",
                use = "single",
            }
        );
        using var first = await ConfirmJoinAsync(link, "actors-visitor=phone");
        if (isEndedByStaff)
        {
            await api.PostAsync($"{meeting["url"]}end");
        }
        else
        {
            await api.AnonymousClient.GetStringAsync(first.Headers.Location, Cancellation);
            await WaitForAttendanceAsync(meeting);
            await api.StandaloneBbb.EndAsync((string)meeting["guid"]!);
        }

        using var again = await ConfirmJoinAsync(link, "actors-visitor=phone");

        await MeetingApi.AssertErrorAsync(again, HttpStatusCode.Gone, "Used");
    }

    [Theory]
    [InlineData("168", false, true)]
    [InlineData("168", true, true)]
    [InlineData("1", false, true)]
    [InlineData("1", true, false)]
    public async Task Close_AnAdjournedMeeting_CancelsInvitationsUnlessItResumed(
        string hours,
        bool rejoins,
        bool cancels
    )
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await AddLinkAsync(meeting, new { id = "m", name = "Marie" });
        await api.JoinConferenceAsync(link["url"]!);
        await WaitForAttendanceAsync(meeting);
        await api.PostAsync($"{meeting["url"]}reschedule", new { start = FormatTimeHoursFromNow(hours) });
        if (rejoins)
        {
            await api.JoinConferenceAsync(link["url"]!);
        }

        await api.PostAsync($"{meeting["url"]}end?close=true");

        Assert.Equal(cancels, Assert.Single(await ListLinksAsync(meeting))!["revoked"] is not null);
    }

    private async Task WaitForAttendanceAsync(JsonNode meeting) =>
        await api.AdminClient.GetUntilAsync($"/api/meetings/{meeting["guid"]}/attendance", attendance =>
            attendance["history"]!.AsArray().Count > 0
        );

    private async Task<JsonNode> AddLinkAsync(JsonNode meeting, object body)
    {
        using var response = await PostLinkAsync(meeting, body);
        var json = await response.ReadJsonAsync();
        Assert.Equal((HttpStatusCode.OK, 0), (response.StatusCode, (int)json["err"]!));
        return json["data"]!;
    }

    private Task<HttpResponseMessage> PostLinkAsync(JsonNode meeting, object body) =>
        api.AdminClient.PostAsJsonAsync($"{meeting["url"]}links/".ToUri(), body, Cancellation);

    private async Task<JsonArray> ListLinksAsync(JsonNode meeting)
    {
        using var response = await api.AdminClient.GetAsync($"{meeting["url"]}links/".ToUri(), Cancellation);
        return (await response.ReadJsonAsync())["data"]!.AsArray();
    }

    /// <summary>Returns the lobby data that the holder of a personal link sees.</summary>
    private async Task<JsonNode> GetLobbyAsync(JsonNode meeting, JsonNode link)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"/api/meetings/{meeting["guid"]}/lobby");
        request.Headers.Add("X-Meeting-Link", new Uri((string)link["url"]!).Segments[^1].TrimEnd('/'));
        using var response = await api.AnonymousClient.SendAsync(request, Cancellation);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    /// <summary>Submits the confirmation button of a single-use link.</summary>
    private Task<HttpResponseMessage> ConfirmJoinAsync(JsonNode link, string? cookie, string accept = "*/*")
    {
        var request = new HttpRequestMessage(HttpMethod.Post, (string)link["url"]!);
        request.Headers.Add("Accept", accept);
        if (cookie is not null)
        {
            request.Headers.Add("Cookie", cookie);
        }

        return api.AnonymousClient.SendAsync(request, Cancellation);
    }

    private (string, string)[] GetParticipants(JsonNode meeting) =>
        [.. api.StandaloneBbb.Conferences[(string)meeting["guid"]!].Participants];

    private static string GetUserId(Uri join) => System.Web.HttpUtility.ParseQueryString(join.Query)["userID"]!;

    private static string? FormatTimeHoursFromNow(string? hours) =>
        hours is null
            ? null
            : TimeProvider
                .System.GetUtcNow()
                .AddHours(int.Parse(hours, System.Globalization.CultureInfo.InvariantCulture))
                .ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", System.Globalization.CultureInfo.InvariantCulture);
}
