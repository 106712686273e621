namespace Actors.Notifications.Tests.Api;

/// <summary>Tests a user's devices (subscribed browsers).</summary>
[Collection(PushCollection.Name)]
public sealed class DeviceTests(PushApi api)
{
    private const string PublicKey =
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Subscribe_Twice_CreatesOneDevice()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        page.DefaultRequestHeaders.UserAgent.ParseAdd(
            "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"
        );
        var device = await api.SubscribeDeviceAsync(page);

        using var again = await page.PostAsJsonAsync(
            "/push/subscriptions".ToUri(),
            device.Browser.ToJson(),
            Cancellation
        );

        Assert.Equal(device.Id, (string?)(await again.ReadJsonAsync())["device"]!["id"]);
        var listed = Assert.Single((await api.GetJsonAsync(page, "/push/subscriptions"))["items"]!.AsArray())!;
        Assert.Equal(
            ("Firefox, Linux", api.PushService.Origin, true),
            ((string?)listed["label"], (string?)listed["origin"], (bool)listed["on"]!)
        );
        Assert.Null(listed["endpoint"]);
    }

    [Fact]
    public async Task Subscribe_WithAKeyThatABrowserAdded_CreatesTheDeviceAtItsLocation()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        var subscription = JsonSerializer.SerializeToNode(api.PushService.Subscribe().ToJson())!;
        subscription["keys"]!["future"] = "AAAA";

        using var created = await page.PostAsJsonAsync("/push/subscriptions".ToUri(), subscription, Cancellation);

        var device = await api.GetJsonAsync(page, created.Headers.Location!.OriginalString);
        Assert.Equal((await created.ReadJsonAsync())["device"]!.ToJsonString(), device.ToJsonString());
    }

    [Fact]
    public async Task Subscribe_WithAnotherUsersEndpoint_RequiresThatEndpointsAuthSecret()
    {
        using var ann = await api.CreateUserClientAsync(PushApi.NewUserId());
        using var bob = await api.CreateUserClientAsync(PushApi.NewUserId());
        var browser = await api.SubscribeDeviceAsync(ann);
        using var worker = api.CreateClient(browser.Token);

        var forged = JsonSerializer.SerializeToNode(browser.Browser.ToJson())!;
        forged["keys"]!["auth"] = "BTBZMqHH6r4Tts7J_aSIgg";
        using var refused = await bob.PostAsJsonAsync("/push/subscriptions".ToUri(), forged, Cancellation);
        await refused.ShouldBeProblemAsync(HttpStatusCode.Conflict, "endpoint_taken");
        Assert.Equal((1, 0), (await CountAsync(ann), await CountAsync(bob)));

        Assert.Equal(HttpStatusCode.Created, await SubscribeAsync(bob));
        Assert.Equal(HttpStatusCode.Unauthorized, await SubscribeAsync(worker));
        Assert.Equal((0, 1), (await CountAsync(ann), await CountAsync(bob)));
        await SubscribeAsync(ann);
        Assert.Equal((1, 0), (await CountAsync(ann), await CountAsync(bob)));

        async Task<int> CountAsync(HttpClient page) =>
            (await api.GetJsonAsync(page, "/push/subscriptions"))["items"]!.AsArray().Count;

        async Task<HttpStatusCode> SubscribeAsync(HttpClient page)
        {
            using var response = await page.PostAsJsonAsync(
                "/push/subscriptions".ToUri(),
                browser.Browser.ToJson(),
                Cancellation
            );
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task Subscribe_BeyondTheDeviceLimit_RemovesTheOldestDevices()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        var devices = new List<string>();
        for (var i = 0; i < 12; i++)
        {
            devices.Add((await api.SubscribeDeviceAsync(page)).Id);
        }

        var listed = (await api.GetJsonAsync(page, "/push/subscriptions"))["items"]!
            .AsArray()
            .Select(device => (string)device!["id"]!);
        Assert.Equal(devices.Skip(2), listed);
    }

    [Fact]
    public async Task DeviceToken_AfterItsKeyIsRevoked_IsRefusedUntilThePageSubscribesAgain()
    {
        const string Rotate = "/api/settings/secrets/user-token-key";
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var device = await api.SubscribeDeviceAsync(page);
        using var worker = api.CreateClient(device.Token);

        using var incomplete = await api.PortalClient.PostAsJsonAsync(Rotate, new { }, Cancellation);
        using var rotated = await api.PortalClient.PostAsJsonAsync(Rotate, new { graceDays = 0 }, Cancellation);

        Assert.Equal((HttpStatusCode.BadRequest, HttpStatusCode.OK), (incomplete.StatusCode, rotated.StatusCode));
        using var expired = await page.GetAsync("/push/subscriptions".ToUri(), Cancellation);
        await expired.ShouldBeProblemAsync(HttpStatusCode.Unauthorized, "user_token_expired");
        using var outdated = await worker.DeleteAsync($"/push/subscriptions/{device.Id}".ToUri(), Cancellation);
        await outdated.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "device_token_outdated");

        using var nextPage = await api.CreateUserClientAsync(user);
        using var again = await nextPage.PostAsJsonAsync("/push/subscriptions", device.Browser.ToJson(), Cancellation);
        using var renewed = api.CreateClient((string)(await again.ReadJsonAsync())["token"]!);
        using var removed = await renewed.DeleteAsync($"/push/subscriptions/{device.Id}".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
    }

    [Fact]
    public async Task DeviceToken_CanRenewItsSubscription_ButNotUseUserRoutes()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var device = await api.SubscribeDeviceAsync(page, service);
        using var worker = api.CreateClient(device.Token);
        var renewed = service.Subscribe();

        using (
            var response = await worker.PostAsJsonAsync("/push/subscriptions".ToUri(), renewed.ToJson(), Cancellation)
        )
        {
            Assert.Equal(device.Id, (string?)(await response.ReadJsonAsync())["device"]!["id"]);
        }

        await api.SendNotificationAsync(user);
        Assert.Equal(renewed.Endpoint.AbsolutePath, (await api.WaitForPushedMessageAsync(service)).Endpoint);
        foreach (
            var path in (string[])
                ["/push/subscriptions", "/push/notifications", "/push/preferences", "/hubs/notifications"]
        )
        {
            using var refused = await worker.GetAsync(path.ToUri(), Cancellation);
            await refused.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "device_token_only");
        }

        using (var removed = await page.DeleteAsync($"/push/subscriptions/{device.Id}".ToUri(), Cancellation))
        {
            Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        }

        using var late = await worker.PostAsJsonAsync("/push/subscriptions".ToUri(), renewed.ToJson(), Cancellation);
        await late.ShouldBeProblemAsync(HttpStatusCode.Unauthorized, "user_token_expired");
    }

    [Fact]
    public async Task Device_WhenMuted_ReceivesOnlyUrgentNotifications()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        var (muted, off) = (
            await api.SubscribeDeviceAsync(page, service),
            await api.SubscribeDeviceAsync(page, service)
        );
        await PatchDeviceAsync(page, muted.Id, """{"name":"Phone","mutedOrigins":["library"]}""");
        var changed = await PatchDeviceAsync(page, off.Id, """{"on":false}""");
        Assert.False((bool)changed["on"]!);

        var quiet = await api.SendNotificationAsync(
            new
            {
                user,
                origin = "library",
                summary = "New books",
            }
        );
        var urgent = await api.SendNotificationAsync(
            new
            {
                user,
                origin = "library",
                summary = "Fire",
                urgency = "high",
            }
        );

        Assert.Equal(urgent, (string?)(await api.WaitForPushedMessageAsync(service)).Json["id"]);
        Assert.Empty((await api.WaitUntilAsync(quiet, body => (bool)body["done"]!))["deliveries"]!.AsArray());
        Assert.Equal(2, (int)(await api.GetJsonAsync(page, "/push/notifications"))["unread"]!);
    }

    [Fact]
    public async Task Update_OfOnePreference_KeepsTheOtherPreferences()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        var device = await api.SubscribeDeviceAsync(page);
        await PatchDeviceAsync(
            page,
            device.Id,
            """{"mutedOrigins":["library"],"quiet":{"from":"22:00","to":"07:00","timeZone":"Europe/Paris"}}"""
        );

        var withoutQuietHours = await PatchDeviceAsync(page, device.Id, """{"quiet":null,"name":"Phone"}""");
        Assert.Equal(("library", null), ((string?)withoutQuietHours["mutedOrigins"]![0], withoutQuietHours["quiet"]));
        await PatchDeviceAsync(
            page,
            device.Id,
            """{"quiet":{"from":"12:00","to":"13:00","timeZone":"Europe/Paris"}}"""
        );
        var open = await PatchDeviceAsync(page, device.Id, """{"mutedOrigins":[]}""");

        Assert.Equal(
            ("12:00", 0, "Phone"),
            ((string?)open["quiet"]!["from"], open["mutedOrigins"]!.AsArray().Count, (string?)open["name"])
        );
    }

    [Fact]
    public async Task Device_DuringQuietHours_DefersNonUrgentNotifications()
    {
        await using var service = await PushServiceDouble.StartAsync();
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page, service);
        var now = TimeProvider.System.GetUtcNow();
        var hours = new
        {
            from = now.AddHours(-1).ToString("HH:mm", null),
            to = now.AddHours(2).ToString("HH:mm", null),
            timeZone = "Etc/UTC",
        };
        using (
            var set = await page.PutAsJsonAsync(
                "/push/preferences".ToUri(),
                new { mutedOrigins = Array.Empty<string>(), quiet = hours },
                Cancellation
            )
        )
        {
            Assert.Equal(HttpStatusCode.OK, set.StatusCode);
        }

        var deferred = await api.SendNotificationAsync(user);
        var urgent = await api.SendNotificationAsync(
            new
            {
                user,
                origin = "permits",
                summary = "Now",
                urgency = "high",
            }
        );

        Assert.Equal(urgent, (string?)(await api.WaitForPushedMessageAsync(service)).Json["id"]);
        Assert.Equal(0, (int)(await api.WaitForDeliveryAsync(deferred, "pending"))["attempts"]!);
        Assert.Equal(hours.to, (string?)(await api.GetJsonAsync(page, "/push/preferences"))["quiet"]!["to"]);
    }

    [Fact]
    public async Task TestNotification_ReachesOnlyThatDevice_AndIsLimitedToFiveAMinute()
    {
        await using var service = await PushServiceDouble.StartAsync();
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        page.DefaultRequestHeaders.AcceptLanguage.Add(new StringWithQualityHeaderValue("fr"));
        var (one, other) = (
            await api.SubscribeDeviceAsync(page, service),
            await api.SubscribeDeviceAsync(page, service)
        );
        for (var i = 0; i < 5; i++)
        {
            using var response = await page.PostAsync(
                $"/push/subscriptions/{one.Id}/test".ToUri(),
                content: null,
                Cancellation
            );
            Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
            var message = await api.WaitForPushedMessageAsync(service);
            Assert.Equal(
                (one.Browser.Endpoint.AbsolutePath, "Notification de test"),
                (message.Endpoint, (string?)message.Json["summary"])
            );
            var path = response.Headers.Location!.OriginalString;
            await api.WaitUntilAsync(page, path, body => (string?)body["items"]?[0]?["state"] == "sent");
        }

        using var tooMany = await page.PostAsync(
            $"/push/subscriptions/{other.Id}/test".ToUri(),
            content: null,
            Cancellation
        );
        await tooMany.ShouldBeProblemAsync(HttpStatusCode.TooManyRequests, "too_often");
    }

    [Fact]
    public async Task Send_AfterAllDevicesWereRemoved_CreatesNoDeliveries()
    {
        var user = PushApi.NewUserId();
        using var page = await api.CreateUserClientAsync(user);
        await api.SubscribeDeviceAsync(page);
        await api.SubscribeDeviceAsync(page);

        using var response = await page.DeleteAsync("/push/subscriptions".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        Assert.Equal(0, (int)(await api.GetJsonAsync(page, "/push/subscriptions"))["total"]!);
        var id = await api.SendNotificationAsync(user);
        Assert.Empty((await api.WaitUntilAsync(id, body => (bool)body["done"]!))["deliveries"]!.AsArray());
    }

    [Theory]
    [InlineData("[]", "malformed")]
    [InlineData("{}")]
    [InlineData("""{"endpoint":7}""")]
    [InlineData("""{"endpoint":"ftp://push.example.org/x","keys":{"p256dh":"P","auth":"BTBZMqHH6r4Tts7J_aSIgg"}}""")]
    [InlineData(
        """{"endpoint":"https://user@push.example.org/x","keys":{"p256dh":"P","auth":"BTBZMqHH6r4Tts7J_aSIgg"}}"""
    )]
    [InlineData("""{"endpoint":"https://push.example.org/x"}""")]
    [InlineData(
        """{"endpoint":"https://push.example.org/x","keys":{"p256dh":"AAAA","auth":"BTBZMqHH6r4Tts7J_aSIgg"}}"""
    )]
    [InlineData(
        """{"endpoint":"https://push.example.org/x","keys":{"p256dh":"BAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA","auth":"BTBZMqHH6r4Tts7J_aSIgg"}}"""
    )]
    [InlineData("""{"endpoint":"https://push.example.org/x","keys":{"p256dh":"P","auth":"AAAA"}}""")]
    [InlineData(
        """{"endpoint":"https://push.example.org/x","expirationTime":"soon","keys":{"p256dh":"P","auth":"BTBZMqHH6r4Tts7J_aSIgg"}}"""
    )]
    [InlineData(
        """{"endpoint":"https://push.example.org/x","replaces":7,"keys":{"p256dh":"P","auth":"BTBZMqHH6r4Tts7J_aSIgg"}}"""
    )]
    public async Task Subscribe_WithAnInvalidBody_IsRejected(string body, string code = "invalid")
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());

        using var response = await page.PostAsync(
            "/push/subscriptions".ToUri(),
            new StringContent(
                body.Replace("\"P\"", $"\"{PublicKey}\"", StringComparison.Ordinal),
                Encoding.UTF8,
                "application/json"
            ),
            Cancellation
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, code);
    }

    [Theory]
    [InlineData("""{"name":7}""")]
    [InlineData("""{"enabled":false}""")]
    [InlineData("""{"name":"two\nlines"}""")]
    [InlineData("""{"on":"yes"}""")]
    [InlineData("""{"mutedOrigins":"library"}""")]
    [InlineData("""{"mutedOrigins":["two\nlines"]}""")]
    [InlineData("""{"mutedOrigins":[null]}""")]
    [InlineData("""{"quiet":{"from":"","to":"07:00","timeZone":"Europe/Paris"}}""")]
    [InlineData("""{"quiet":{"from":"22:00","to":"24:01","timeZone":"Europe/Paris"}}""")]
    [InlineData("""{"quiet":{"from":"00:00","to":"24:00","timeZone":"Europe/Paris"}}""")]
    [InlineData("""{"quiet":{"from":"22:00","to":"07:00","timeZone":"Europe/Atlantis"}}""")]
    public async Task UpdateDevice_WithAnInvalidBody_IsRejected(string body)
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        var device = await api.SubscribeDeviceAsync(page);

        using var response = await page.PatchAsync(
            $"/push/subscriptions/{device.Id}".ToUri(),
            new StringContent(body, Encoding.UTF8, "application/json"),
            Cancellation
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }

    [Fact]
    public async Task Device_OfAnotherUser_ReturnsNotFound()
    {
        using var page = await api.CreateUserClientAsync(PushApi.NewUserId());
        var device = await api.SubscribeDeviceAsync(page);
        using var stranger = await api.CreateUserClientAsync(PushApi.NewUserId());

        using var read = await stranger.GetAsync($"/push/subscriptions/{device.Id}".ToUri(), Cancellation);
        using var changed = await stranger.PatchAsJsonAsync(
            $"/push/subscriptions/{device.Id}".ToUri(),
            new { on = false },
            Cancellation
        );
        using var tested = await stranger.PostAsync(
            $"/push/subscriptions/{device.Id}/test".ToUri(),
            content: null,
            Cancellation
        );
        using var removed = await stranger.DeleteAsync($"/push/subscriptions/{device.Id}".ToUri(), Cancellation);

        await read.ShouldBeProblemAsync(HttpStatusCode.NotFound, "device_unknown");
        await changed.ShouldBeProblemAsync(HttpStatusCode.NotFound, "device_unknown");
        await tested.ShouldBeProblemAsync(HttpStatusCode.NotFound, "device_unknown");
        await removed.ShouldBeProblemAsync(HttpStatusCode.NotFound, "device_unknown");
    }

    private static async Task<System.Text.Json.Nodes.JsonNode> PatchDeviceAsync(
        HttpClient page,
        string device,
        string change
    )
    {
        using var response = await page.PatchAsync(
            $"/push/subscriptions/{device}".ToUri(),
            new StringContent(change, Encoding.UTF8, "application/json"),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }
}
