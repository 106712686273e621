using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>The browsers by which a user wants to be notified.</summary>
internal static class DeviceEndpoints
{
    private const int TestSeconds = 3_600;

    private const string Subscription = """
        {"endpoint":"https://push.example.org/wpush/v2/gAAAA","expirationTime":null,"replaces":null,
        "keys":{"p256dh":"BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4","auth":"BTBZMqHH6r4Tts7J_aSIgg"}}
        """;

    private const string Change =
        """{"name":"Phone","on":true,"mutedOrigins":["library"],"quiet":{"from":"22:00","to":"07:00","timeZone":"Europe/Paris"}}""";

    // who claims to be several is the first of these
    private static readonly (string Mark, string Name)[] s_browsers =
    [
        ("Edg", "Edge"),
        ("OPR/", "Opera"),
        ("SamsungBrowser/", "Samsung Internet"),
        ("Firefox/", "Firefox"),
        ("FxiOS/", "Firefox"),
        ("CriOS/", "Chrome"),
        ("Chrome/", "Chrome"),
        ("Safari/", "Safari"),
    ];

    private static readonly (string Mark, string Name)[] s_systems =
    [
        ("Android", "Android"),
        ("iPhone", "iPhone"),
        ("iPad", "iPad"),
        ("Windows", "Windows"),
        ("Macintosh", "Mac"),
        ("CrOS", "ChromeOS"),
        ("Linux", "Linux"),
    ];

    public static void MapDevices(this IEndpointRouteBuilder app)
    {
        app.MapGet("/push/public-key", KeyAsync)
            .WithName("getPushKey")
            .WithSummary("The key with which pages subscribe.")
            .Produces<KeyBody>();
        var own = app.MapGroup("/push")
            .WithMetadata(new WrongBodyIsInvalid(), new RequestSizeLimitAttribute(Bodies.MaxEntityBytes))
            .RequireUser();
        var devices = own.MapGroup("/subscriptions");
        devices
            .MapPost("", SubscribeAsync)
            .OrDevice()
            .WithExample(Subscription)
            .WithName("subscribe")
            .WithSummary(
                "Adds this browser to the user's devices, or brings it up to date. Beyond the limit the oldest device goes."
            )
            .Produces<SubscribedBody>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status409Conflict);
        devices
            .MapGet("", ListAsync)
            .WithName("listDevices")
            .WithSummary("The user's devices, the oldest first.")
            .Produces<DeviceList>();
        devices
            .MapPatch("{id}", ChangeAsync)
            .WithExample(Change)
            .WithName("changeDevice")
            .WithSummary("Names a device, switches it on or off, mutes services, sets its quiet hours.")
            .Produces<DeviceBody>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        devices
            .MapPost("{id}/test", TestAsync)
            .WithName("testDevice")
            .WithSummary(
                "Sends a notification to this device alone; how it went is in GET /push/notifications/{id}/deliveries."
            )
            .Produces<TestBody>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        devices
            .MapDelete("{id}", RemoveAsync)
            .OrDevice()
            .WithName("removeDevice")
            .WithSummary("Removes a device; what was not sent to it yet is not sent any more.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
        devices
            .MapDelete("", RemoveAllAsync)
            .WithName("removeDevices")
            .WithSummary("Removes all devices.")
            .Produces<RemovedBody>();
        var preferences = own.MapGroup("/preferences");
        preferences
            .MapGet("", PreferencesAsync)
            .WithName("getPreferences")
            .WithSummary("What the user wants on all devices.")
            .Produces<PreferencesBody>();
        preferences
            .MapPut("", SetPreferencesAsync)
            .WithExample("""{"mutedOrigins":["library"],"quiet":null}""")
            .WithName("setPreferences")
            .WithSummary("Mutes services and sets quiet hours on all devices; what is urgent passes.")
            .Produces<PreferencesBody>();
    }

    private static async Task<IResult> KeyAsync(VapidKeys keys, HttpContext http) =>
        Results.Ok(new KeyBody((await keys.GetAsync(http.RequestAborted)).PublicKey));

    private static async Task<IResult> SubscribeAsync(
        NewSubscription body,
        HttpContext http,
        IGrainFactory grains,
        UserTokens tokens,
        DeliveryStore deliveries
    )
    {
        var caller = http.CallerOf();
        var subscription = body.ToSubscription();
        if (
            await deliveries.OwnerAsync(subscription.Endpoint, http.RequestAborted) is { } owner
            && owner != caller.User
            && await grains.GetUserGrain(owner).HasOtherSecretAsync(subscription)
        )
        {
            return PushProblems.EndpointTaken.ToResult();
        }

        // a device may only take its own place
        var device = await grains
            .GrainOf(http)
            .SubscribeDeviceAsync(
                new SubscribeDevice(
                    subscription,
                    LabelOf(http.Request.Headers.UserAgent.ToString()),
                    caller.Device ?? body.Replaces
                )
            );

        // not in the grain: two users' grains that call each other would deadlock
        foreach (
            var (user, former) in await deliveries.FormerOwnersAsync(subscription.Endpoint, CancellationToken.None)
        )
        {
            await grains.GetUserGrain(user).DeviceGoneAsync(former, subscription.Endpoint);
        }

        var token = await tokens.ForDeviceAsync(caller.User, device.Id, http.RequestAborted);
        return Results.Created($"/push/subscriptions/{device.Id}", new SubscribedBody(DeviceBody.Of(device), token));
    }

    private static async Task<IResult> ListAsync(HttpContext http, IGrainFactory grains)
    {
        var user = grains.GrainOf(http);
        return Results.Ok(
            new DeviceList(
                [.. (await user.GetDevicesAsync()).Select(DeviceBody.Of)],
                await user.GetExpiredDevicesAsync()
            )
        );
    }

    private static async Task<IResult> ChangeAsync(
        DeviceChange change,
        HttpContext http,
        IGrainFactory grains,
        string id
    ) =>
        (await grains.GrainOf(http).ChangeDeviceAsync(change.ToCommand(id))).Device is { } device
            ? Results.Ok(DeviceBody.Of(device))
            : PushProblems.DeviceUnknown.ToResult();

    private static async Task<IResult> TestAsync(HttpContext http, IGrainFactory grains, TimeProvider time, string id)
    {
        var isFrench = http
            .Request.Headers.AcceptLanguage.ToString()
            .StartsWith("fr", StringComparison.OrdinalIgnoreCase);
        var (summary, body) = isFrench
            ? ("Essai", "Cet appareil reçoit vos notifications.")
            : ("Test", "This device receives your notifications.");
        var outcome = await grains
            .GrainOf(http)
            .TestDeviceAsync(
                id,
                new NotificationContent(
                    "test",
                    summary,
                    body,
                    Url: null,
                    Icon: null,
                    Image: null,
                    isFrench ? "fr" : "en",
                    Actions: [],
                    TestSeconds,
                    Urgency.High,
                    Topic: null,
                    ValidFrom: null,
                    time.GetUtcNow().AddSeconds(TestSeconds)
                )
            );
        return outcome.Notification is { } notification
            ? Results.Accepted($"/push/notifications/{notification}/deliveries", new TestBody(notification))
            : PushProblems.Of(outcome.Status, PushProblems.DeviceUnknown);
    }

    /// <summary>A browser that its user switches off may say so by itself.</summary>
    private static async Task<IResult> RemoveAsync(HttpContext http, IGrainFactory grains, string id) =>
        http.CallerOf().Device is { } self && self != id ? PushProblems.DeviceTokenOnly.ToResult()
        : await grains.GrainOf(http).RemoveDevicesAsync(id) > 0 ? Results.NoContent()
        : PushProblems.DeviceUnknown.ToResult();

    private static async Task<IResult> RemoveAllAsync(HttpContext http, IGrainFactory grains) =>
        Results.Ok(new RemovedBody(await grains.GrainOf(http).RemoveDevicesAsync(device: null)));

    private static async Task<IResult> PreferencesAsync(HttpContext http, IGrainFactory grains) =>
        Results.Ok(PreferencesBody.Of(await grains.GrainOf(http).GetPreferencesAsync()));

    private static async Task<IResult> SetPreferencesAsync(
        PreferenceChange change,
        HttpContext http,
        IGrainFactory grains
    )
    {
        var preferences = change.ToPreferences();
        await grains.GrainOf(http).SetPreferencesAsync(preferences);
        return Results.Ok(PreferencesBody.Of(preferences));
    }

    /// <summary>What browser it is, such as <c>Firefox, Linux</c>: the user agent's own words are for nobody.</summary>
    private static string LabelOf(string userAgent)
    {
        var names = new[] { s_browsers, s_systems }.Select(known =>
            Array.Find(known, item => userAgent.Contains(item.Mark, StringComparison.Ordinal)).Name
        );
        return string.Join(", ", names.OfType<string>()) is { Length: > 0 } label ? label : "?";
    }
}
