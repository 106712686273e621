namespace Actors.Notifications.Tests.Api;

/// <summary>Tests the routes through which a portal's back end sends notifications.</summary>
[Collection(PushCollection.Name)]
public sealed class PortalTests(PushApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Send_WithALineBreakInTheSummary_NamesTheField()
    {
        var body = new
        {
            user = "ada",
            origin = "portal",
            summary = "Two\nlines",
        };

        using var response = await api.PortalClient.PostAsJsonAsync("/api/notifications".ToUri(), body, Cancellation);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.NotNull(problem["errors"]!["summary"]);
    }

    [Fact]
    public async Task Send_Repeated_IsIdempotent_AndRejectsDifferentContent()
    {
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var message = new
        {
            id = $"ready-{user}",
            user,
            origin = "permits",
            summary = "Ready",
        };

        var ids = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => api.SendNotificationAsync(message)));

        Assert.Equal([message.id], ids.Distinct());
        await api.WaitUntilAsync(page, "/push/notifications", body => (int)body["unread"]! == 1);
        Assert.Single((await api.GetJsonAsync(page, "/push/notifications"))["items"]!.AsArray());
        using var other = await api.PortalClient.PostAsJsonAsync(
            "/api/notifications".ToUri(),
            new
            {
                message.id,
                user,
                origin = "permits",
                summary = "Other",
            },
            Cancellation
        );
        await other.ShouldBeProblemAsync(HttpStatusCode.Conflict, "not_unique");
    }

    [Fact]
    public async Task Send_WithAnIdempotencyKey_CreatesOneMessagePerKey()
    {
        var user = PushApi.NewUserId();
        var ids = new List<string>();
        foreach (var key in (string[])["a", "a", "b"])
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "/api/notifications")
            {
                Content = JsonContent.Create(
                    new
                    {
                        user,
                        origin = "permits",
                        summary = "Ready",
                    }
                ),
            };
            request.Headers.Add("Idempotency-Key", $"{user}-{key}");
            using var response = await api.PortalClient.SendAsync(request, Cancellation);
            Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
            ids.Add((string)(await response.ReadJsonAsync())["id"]!);
        }

        Assert.Equal(ids[0], ids[1]);
        Assert.NotEqual(ids[0], ids[2]);
    }

    [Fact]
    public async Task Send_ToAListOfUsers_ReturnsAnIdForEach()
    {
        string[] users = [PushApi.NewUserId(), PushApi.NewUserId(), "Žofie / 漢字"];
        using var response = await api.PortalClient.PostAsJsonAsync(
            "/api/notifications".ToUri(),
            new
            {
                users = users.Append(users[0]),
                origin = "permits",
                summary = "Ready",
            },
            Cancellation
        );

        var body = await response.ReadJsonAsync();

        var ids = body["ids"]!.AsArray().Select(id => (string)id!).ToList();
        Assert.Equal(users.Length, ids.Distinct().Count());
        await api.WaitUntilAsync((string)body["id"]!, message =>
            (bool)message["done"]! && (int)message["told"]! == users.Length
        );
        for (var i = 0; i < users.Length; i++)
        {
            using var page = await api.CreateUserClientAsync(users[i]);
            Assert.Equal(ids[i], (string?)(await api.GetJsonAsync(page, "/push/notifications"))["items"]![0]!["id"]);
        }
    }

    [Fact]
    public async Task Send_ToAGroup_ReachesItsMembersAtTheTimeOfSending()
    {
        string[] users = [PushApi.NewUserId(), PushApi.NewUserId(), PushApi.NewUserId()];
        var group = $"/api/groups/staff-{users[0]}/members".ToUri();
        await api.PortalClient.PutAsJsonAsync(group, new { users = users.Take(2) }, Cancellation);
        using var removed = await api.PortalClient.PostAsJsonAsync(
            $"{group}/remove".ToUri(),
            new { users = new[] { users[1] } },
            Cancellation
        );
        Assert.Equal(1, (int)(await removed.ReadJsonAsync())["members"]!);

        var id = await api.SendNotificationAsync(
            new
            {
                group = $"staff-{users[0]}",
                origin = "staff",
                summary = "Meeting",
            }
        );
        await api.WaitUntilAsync(id, message => (bool)message["done"]!);
        await api.PortalClient.PostAsJsonAsync(group, new { users = new[] { users[2] } }, Cancellation);

        var unreadCounts = new List<int>();
        foreach (var user in users)
        {
            using var page = await api.CreateUserClientAsync(user);
            unreadCounts.Add((int)(await api.GetJsonAsync(page, "/push/notifications"))["unread"]!);
        }

        Assert.Equal([1, 0, 0], unreadCounts);
        var listed = await api.GetJsonAsync(api.PortalClient, group.OriginalString);
        Assert.Equal(
            users.Where((_, i) => i != 1).Order(StringComparer.Ordinal),
            listed["items"]!.AsArray().Select(member => (string)member!["user"]!)
        );
        Assert.Equal(2, (int)listed["total"]!);
    }

    [Fact]
    public async Task Send_ScheduledForLater_IsDeliveredAtTheScheduledTime()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);
        var from = TimeProvider.System.GetUtcNow().AddSeconds(0.5);

        await api.SendNotificationAsync(
            new
            {
                user,
                origin = "permits",
                summary = "Tomorrow",
                validFrom = from.AddDays(1),
            }
        );
        await api.SendNotificationAsync(
            new
            {
                user,
                origin = "permits",
                summary = "Soon",
                validFrom = from,
            }
        );

        Assert.Equal("Soon", (string?)(await api.WaitForPushedMessageAsync(service)).Json["summary"]);
        Assert.True(TimeProvider.System.GetUtcNow() >= from);
        Assert.Equal(1, (int)(await api.GetJsonAsync(page, "/push/notifications"))["unread"]!);
    }

    [Fact]
    public async Task Send_LongText_IsTruncatedInThePushPayload_ButCompleteInTheUsersList()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);
        var body = string.Concat(Enumerable.Repeat("😀 Привет\n", 180));

        await api.SendNotificationAsync(
            new
            {
                user,
                origin = "permits",
                summary = new string('é', 200),
                body,
                url = "https://example.org/" + new string('u', 900),
                image = "https://example.org/" + new string('i', 900),
            }
        );

        var message = await api.WaitForPushedMessageAsync(service);
        Assert.True(
            Encoding.UTF8.GetByteCount(message.Text) <= 2_700,
            "The payload must fit the push bridges of old Android devices."
        );
        var text = (string)message.Json["body"]!;
        Assert.EndsWith("…", text, StringComparison.Ordinal);
        Assert.StartsWith(text[..^1], body, StringComparison.Ordinal);
        Assert.Equal(body, (string?)(await api.GetJsonAsync(page, "/push/notifications"))["items"]![0]!["body"]);
        Assert.Empty(service.RejectionReasons);
    }

    [Theory]
    [InlineData("""{"origin":"o","summary":"s"}""")]
    [InlineData("""{"user":"a","group":"g","origin":"o","summary":"s"}""")]
    [InlineData("""{"user":"a","summary":"s"}""")]
    [InlineData("""{"user":"a","origin":"o"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":""}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"two\nlines"}""")]
    [InlineData("""{"user":"","origin":"o","summary":"s"}""")]
    [InlineData("""{"users":[],"origin":"o","summary":"s"}""")]
    [InlineData("""{"users":[7],"origin":"o","summary":"s"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","url":"javascript:alert(1)"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","url":"//evil.example.org"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","icon":"data:image/png;base64,AA"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","ttl":-1}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","ttl":"1h"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","urgency":"urgent"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","topic":"no spaces"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","actions":[{"action":"a"}]}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","actions":[{},{},{}]}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","actions":[null]}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","validTo":"2001-01-01T00:00:00Z"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","validFrom":"soon"}""")]
    [InlineData("""{"id":"a b","user":"a","origin":"o","summary":"s"}""")]
    [InlineData("""{"user":"a","origin":"o","summary":"s","text":"misnamed"}""")]
    [InlineData("7", "malformed")]
    public async Task Send_WithAnInvalidBody_IsRejected(string body, string code = "invalid")
    {
        using var response = await api.PortalClient.PostAsync(
            "/api/notifications".ToUri(),
            new StringContent(body, Encoding.UTF8, "application/json"),
            Cancellation
        );

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, code);
        Assert.NotNull((string?)problem["detail"]);
    }

    [Theory]
    [InlineData("GET", "/push/subscriptions")]
    [InlineData("GET", "/push/notifications")]
    [InlineData("POST", "/push/notifications/x/ack")]
    [InlineData("GET", "/hubs/notifications?access_token=usr_AAAA.AAAA")]
    public async Task UserRoutes_WithoutAToken_ReturnUnauthorized(string method, string path)
    {
        using var anonymous = new HttpClient(new ContractHandler()) { BaseAddress = api.BaseAddress };
        using var response = await anonymous.SendAsync(
            new HttpRequestMessage(new HttpMethod(method), path),
            Cancellation
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.Unauthorized, "user_token_needed");
    }

    [Fact]
    public async Task UserToken_ThatIsForgedOrUsedOnAPortalRoute_IsRejected()
    {
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        using var refused = await page.PostAsJsonAsync(
            "/api/notifications".ToUri(),
            new
            {
                user,
                origin = "o",
                summary = "s",
            },
            Cancellation
        );
        await refused.ShouldBeProblemAsync(HttpStatusCode.Unauthorized, "unauthenticated");

        var token = page.DefaultRequestHeaders.Authorization!.Parameter!;
        using var forged = api.CreateClient(token[..^2] + (token[^2] == 'A' ? 'B' : 'A') + token[^1]);
        using var response = await forged.GetAsync("/push/notifications".ToUri(), Cancellation);
        await response.ShouldBeProblemAsync(HttpStatusCode.Unauthorized, "user_token_needed");
    }

    [Fact]
    public async Task Get_UnknownNotification_ReturnsNotFound()
    {
        using var response = await api.PortalClient.GetAsync("/api/notifications/nothing".ToUri(), Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.NotFound, "notification_unknown");
    }
}
