using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Notifications;

/// <summary>Endpoints for managing the current user's devices and notification preferences.</summary>
internal static class DeviceEndpoints
{
    private const int TestNotificationLifetimeSeconds = 3_600;

    private const string SubscriptionExample = """
        {"endpoint":"https://push.example.org/wpush/v2/gAAAA","expirationTime":null,"replaces":null,
        "keys":{"p256dh":"BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
        "auth":"BTBZMqHH6r4Tts7J_aSIgg"}}
        """;

    private const string ChangeExample = """
        {"name":"Phone","on":true,"mutedOrigins":["library"],
        "quiet":{"from":"22:00","to":"07:00","timeZone":"Europe/Paris"}}
        """;

    // A User-Agent header often names several browsers, so the order matters: the first match wins.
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

    private static readonly (string Mark, string Name)[] s_operatingSystems =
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
        app.MapGet("/push/public-key", GetPublicKeyAsync)
            .WithName("getPushKey")
            .WithSummary("Returns the VAPID public key that browsers need to subscribe.")
            .Produces<VapidPublicKeyResponse>();
        var userRoutes = app.MapGroup("/push")
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxEntityBytes))
            .RequireUserToken();
        var devices = userRoutes.MapGroup("/subscriptions");
        devices
            .MapPost("", SubscribeAsync)
            .AllowDeviceToken()
            .WithExample(SubscriptionExample)
            .WithName("subscribe")
            .WithSummary(
                "Adds this browser to the user's devices or renews its subscription. "
                    + "Removes the oldest device if the user has too many."
            )
            .Produces<SubscribedDeviceResponse>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status409Conflict);
        devices.MapGet("", ListAsync).WithName("listDevices").WithSummary("Lists the user's devices, oldest first.");
        devices
            .MapGet("{id}", GetAsync)
            .WithName("getDevice")
            .WithSummary("Returns a device. Status 410 means that its push service has ended the subscription.")
            .ProducesProblem(StatusCodes.Status410Gone);
        devices
            .MapPatch("{id}", ChangeAsync)
            .WithExample(ChangeExample)
            .WithName("changeDevice")
            .WithSummary("Updates a device's name, on/off state, muted senders or quiet hours.")
            .Produces<DeviceResponse>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        devices
            .MapPost("{id}/test", SendTestNotificationAsync)
            .WithName("testDevice")
            .WithSummary(
                "Sends a test notification to one device. To see whether it arrived, call `GET "
                    + "/push/notifications/{id}/deliveries` with the returned ID."
            )
            .Produces<TestNotificationResponse>(StatusCodes.Status202Accepted)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        devices
            .MapDelete("{id}", RemoveAsync)
            .AllowDeviceToken()
            .WithName("removeDevice")
            .WithSummary("Removes a device and cancels its pending deliveries.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
        devices.MapDelete("", RemoveAllAsync).WithName("removeDevices").WithSummary("Removes all devices.");
        var preferences = userRoutes.MapGroup("/preferences");
        preferences
            .MapGet("", GetPreferencesAsync)
            .WithName("getPreferences")
            .WithSummary("Returns the muted senders and quiet hours that apply to all of the user's devices.")
            .Produces<NotificationPreferencesResponse>();
        preferences
            .MapPut("", SetPreferencesAsync)
            .WithExample("""{"mutedOrigins":["library"],"quiet":null}""")
            .WithName("setPreferences")
            .WithSummary(
                "Sets the muted senders and quiet hours for all devices. Urgent notifications are delivered regardless."
            )
            .Produces<NotificationPreferencesResponse>();
        preferences
            .MapPatch("", EditPreferencesAsync)
            .WithExample("""{"shown":{"mutedOrigins":[]},"entered":{"mutedOrigins":["library"]}}""")
            .WithName("editPreferences")
            .WithSummary("Saves only what a form has changed, and keeps what was changed on other devices.")
            .Produces<NotificationPreferencesResponse>();
    }

    private static async Task<IResult> GetPublicKeyAsync(VapidKeyProvider keys, HttpContext http) =>
        Results.Ok(new VapidPublicKeyResponse((await keys.GetAsync(http.RequestAborted)).PublicKey));

    private static async Task<IResult> SubscribeAsync(
        NewSubscription body,
        HttpContext http,
        IGrainFactory grains,
        UserTokens tokens,
        EndpointOwnerStore endpointOwners
    )
    {
        var caller = http.GetUserCaller();
        var subscription = body.ToSubscription();
        var owner = await endpointOwners.FindEndpointOwnerAsync(subscription.Endpoint, http.RequestAborted);
        if (
            owner is not null
            && owner != caller.User
            && await grains.GetUserGrain(owner).HasEndpointWithDifferentSecretAsync(subscription)
        )
        {
            return PushProblems.EndpointTaken.ToResult();
        }

        // A device token may renew only its own device, so body.Replaces is ignored if the caller has one.
        var device = await grains
            .GetCurrentUserGrain(http)
            .SubscribeDeviceAsync(
                new SubscribeDevice(
                    subscription,
                    GetDeviceLabel(http.Request.Headers.UserAgent.ToString()),
                    caller.Device ?? body.Replaces
                )
            );

        // A browser belongs to one user at a time, so remove it from any user who subscribed with it earlier. The user
        // grain cannot do this itself, because two user grains that call each other could deadlock.
        var formerOwners = await endpointOwners.ListFormerOwnersAsync(subscription.Endpoint, CancellationToken.None);
        foreach (var (user, former) in formerOwners)
        {
            await grains.GetUserGrain(user).RemoveStaleDeviceAsync(former, subscription.Endpoint);
        }

        var token = await tokens.CreateDeviceTokenAsync(caller.User, device.Id, http.RequestAborted);
        return Results.Created(
            $"/push/subscriptions/{device.Id}",
            new SubscribedDeviceResponse(DeviceResponse.Create(device), token)
        );
    }

    private static async Task<ListPage<DeviceResponse>> ListAsync(
        HttpContext http,
        IGrainFactory grains,
        [AsParameters] PageQuery query
    )
    {
        var devices = await grains.GetCurrentUserGrain(http).GetDevicesAsync();
        return devices.Select(DeviceResponse.Create).Page(query);
    }

    private static async Task<DeviceResponse> GetAsync(HttpContext http, IGrainFactory grains, string id)
    {
        var user = grains.GetCurrentUserGrain(http);
        var devices = await user.GetDevicesAsync();
        if (devices.FirstOrDefault(candidate => candidate.Id == id) is { } device)
        {
            return DeviceResponse.Create(device);
        }

        var isExpired = (await user.GetExpiredDevicesAsync()).Contains(id, StringComparer.Ordinal);
        throw new ProblemException(isExpired ? PushProblems.DeviceExpired : PushProblems.DeviceUnknown);
    }

    private static async Task<IResult> ChangeAsync(
        DeviceChange change,
        HttpContext http,
        IGrainFactory grains,
        string id
    )
    {
        var device = await grains.GetCurrentUserGrain(http).ChangeDeviceAsync(change.ToCommand(id));
        return device is null ? PushProblems.DeviceUnknown.ToResult() : Results.Ok(DeviceResponse.Create(device));
    }

    private static async Task<IResult> SendTestNotificationAsync(
        HttpContext http,
        IGrainFactory grains,
        TimeProvider time,
        string id
    )
    {
        var language = http.GetPreferredLanguageTags().IsEmpty ? Language.English : http.GetPublicLanguage();
        var content = TestNotification.Create(language, time.GetUtcNow(), TestNotificationLifetimeSeconds);
        var outcome = await grains.GetCurrentUserGrain(http).SendTestNotificationAsync(id, content);
        return outcome.Notification is { } notification
            ? Results.Accepted(
                $"/push/notifications/{notification}/deliveries",
                new TestNotificationResponse(notification)
            )
            : PushProblems.ToResult(outcome.Status, PushProblems.DeviceUnknown);
    }

    private static async Task<IResult> RemoveAsync(HttpContext http, IGrainFactory grains, string id)
    {
        // A device token can remove only its own device.
        if (http.GetUserCaller().Device is { } callingDevice && callingDevice != id)
        {
            return PushProblems.DeviceTokenNotAllowed.ToResult();
        }

        var removed = await grains.GetCurrentUserGrain(http).RemoveDevicesAsync(id);
        return removed > 0 ? Results.NoContent() : PushProblems.DeviceUnknown.ToResult();
    }

    private static async Task<NoContent> RemoveAllAsync(HttpContext http, IGrainFactory grains)
    {
        await grains.GetCurrentUserGrain(http).RemoveDevicesAsync(device: null);
        return TypedResults.NoContent();
    }

    private static async Task<IResult> GetPreferencesAsync(HttpContext http, IGrainFactory grains) =>
        Results.Ok(
            NotificationPreferencesResponse.Create(await grains.GetCurrentUserGrain(http).GetPreferencesAsync())
        );

    private static async Task<IResult> SetPreferencesAsync(
        PreferenceChange change,
        HttpContext http,
        IGrainFactory grains
    )
    {
        var preferences = change.ToPreferences();
        await grains.GetCurrentUserGrain(http).SetPreferencesAsync(preferences);
        return Results.Ok(NotificationPreferencesResponse.Create(preferences));
    }

    private static async Task<IResult> EditPreferencesAsync(PreferenceEdit edit, HttpContext http, IGrainFactory grains)
    {
        var saved = await grains
            .GetCurrentUserGrain(http)
            .EditPreferencesAsync(edit.Shown.ToPreferences(), edit.Entered.ToPreferences());
        if (saved is null)
        {
            throw ProblemException.ForField(
                "entered.mutedOrigins",
                Translatable("You can mute at most {max} senders.", PushPreferences.MaxMutedOrigins)
            );
        }

        return Results.Ok(NotificationPreferencesResponse.Create(saved));
    }

    /// <summary>Converts a User-Agent header to a readable label, such as <c>Firefox, Linux</c>.</summary>
    private static string GetDeviceLabel(string userAgent)
    {
        var names = new[] { s_browsers, s_operatingSystems }.Select(known =>
            Array.Find(known, item => userAgent.Contains(item.Mark, StringComparison.Ordinal)).Name
        );
        return string.Join(", ", names.OfType<string>()) is { Length: > 0 } label ? label : "?";
    }
}
