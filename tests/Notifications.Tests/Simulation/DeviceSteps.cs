using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>What a user changes about one device.</summary>
internal enum DeviceSetting
{
    SwitchOff,
    SwitchOn,
    MuteLibrary,
    Unmute,
    QuietAtNight,
    NotQuiet,
}

/// <summary>How a device is removed.</summary>
internal enum Removal
{
    OnPage,
    ByWorker,
    WithAllOthers,
}

/// <summary>A user subscribes a browser, which may be another user's.</summary>
[Step("devices", "POST /push/subscriptions", Weight = 15)]
internal sealed record Subscribe(Person User, Browser Browser) : Step<TownWorld>
{
    public static Task<Reply> SendAsync(Client client, Browser browser, string endpoint) =>
        client
            .With("User-Agent", browser is Browser.Firefox ? "Firefox/140" : "Chrome/140")
            .PostAsync("/push/subscriptions", SimulatedPushService.GetSubscription(endpoint));

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var endpoint = world.PushService.GetEndpoint(Browser);
        var answer = (await SendAsync(await world.SignInAsync(User), Browser, endpoint)).Required().Json;
        var former = world.FindDevice(Browser);
        if (former?.User == User)
        {
            return Outcome.NoEffect;
        }

        var id = answer["device"]!.Text("id");
        world.Ledger.Devices.Remove(former?.Id ?? "");
        world.Ledger.Devices[id] = new(id, User, Browser, endpoint, answer.Text("token"));
        world.Ledger.UnknownUsers.Remove(User);
        return Outcome.Done;
    }
}

/// <summary>A step of a browser that is a user's device.</summary>
internal abstract record DeviceStep(Browser Browser) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.FindDevice(Browser) is not null;

    protected sealed override Task<Outcome> RunInAsync(TownWorld world) =>
        RunOnAsync(world, world.FindDevice(Browser)!);

    protected abstract Task<Outcome> RunOnAsync(TownWorld world, Device device);
}

/// <summary>The browser gets another endpoint, and its service worker reports that.</summary>
[Step("devices", "POST /push/subscriptions")]
internal sealed record Renew(Browser Browser) : DeviceStep(Browser)
{
    protected override async Task<Outcome> RunOnAsync(TownWorld world, Device device)
    {
        world.PushService.EndSubscription(Browser);
        var endpoint = world.PushService.GetEndpoint(Browser);
        world.Ledger.Devices[device.Id] = device with { Endpoint = endpoint };
        return (await Subscribe.SendAsync(world.Public.WithToken(device.Token), Browser, endpoint)).Required().Outcome;
    }
}

/// <summary>A user unsubscribes.</summary>
[Step("devices", "DELETE /push/subscriptions/{id}", "DELETE /push/subscriptions")]
internal sealed record RemoveDevice(Browser Browser, Removal How) : DeviceStep(Browser)
{
    protected override async Task<Outcome> RunOnAsync(TownWorld world, Device device)
    {
        var worker = world.Public.WithToken(device.Token);
        var client = How is Removal.ByWorker ? worker : await world.SignInAsync(device.User);
        var removesAll = How is Removal.WithAllOthers;
        var reply = await client.DeleteAsync(removesAll ? "/push/subscriptions" : $"/push/subscriptions/{device.Id}");
        var removed = world.Ledger.Devices.Values.Where(own =>
            own.Id == device.Id || (removesAll && own.User == device.User)
        );
        removed.ToList().ForEach(own => world.Ledger.Devices.Remove(own.Id));

        var afterwards = await worker.GetAsync("/push/subscriptions");
        Invariant.Holds(
            "withdrawals: the token of a removed device has ended",
            afterwards.Status is HttpStatusCode.Unauthorized,
            $"{afterwards}"
        );
        return reply.Required().Outcome;
    }
}

/// <summary>A user changes one setting of a device.</summary>
[Step("preferences", "PATCH /push/subscriptions/{id}", Weight = 25)]
internal sealed record SetUpDevice(Browser Browser, DeviceSetting Setting) : DeviceStep(Browser)
{
    protected override async Task<Outcome> RunOnAsync(TownWorld world, Device device)
    {
        var changed = Setting switch
        {
            DeviceSetting.SwitchOff => device with { IsOn = false },
            DeviceSetting.SwitchOn => device with { IsOn = true },
            DeviceSetting.MuteLibrary => device with
            {
                Preferences = device.Preferences with { Muted = Senders.Library },
            },
            DeviceSetting.Unmute => device with { Preferences = device.Preferences with { Muted = Senders.None } },
            DeviceSetting.QuietAtNight => device with
            {
                Preferences = device.Preferences with { Quiet = Quiet.QuietNight },
            },
            _ => device with { Preferences = device.Preferences with { Quiet = Quiet.NeverQuiet } },
        };
        object patch = Setting switch
        {
            DeviceSetting.SwitchOff or DeviceSetting.SwitchOn => new { on = changed.IsOn },
            DeviceSetting.MuteLibrary or DeviceSetting.Unmute => new { changed.Preferences.MutedOrigins },
            _ => new { quiet = changed.Preferences.QuietHours },
        };
        world.Ledger.Devices[device.Id] = changed;
        var page = await world.SignInAsync(device.User);
        return (await page.PatchAsync($"/push/subscriptions/{device.Id}", patch)).Required().Outcome;
    }
}

/// <summary>A user chooses quiet hours and a muted sender for all devices.</summary>
[Step("preferences", "PUT /push/preferences", Weight = 25)]
internal sealed record SetPreferences(Person User, Quiet Quiet, Senders Muted) : Step<TownWorld>
{
    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var chosen = new Preferences(Muted, Quiet);
        world.Ledger.Preferences[User] = chosen;
        world.Ledger.UnknownUsers.Remove(User);
        var page = await world.SignInAsync(User);
        return (await page.PutAsync("/push/preferences", new { chosen.MutedOrigins, quiet = chosen.QuietHours }))
            .Required()
            .Outcome;
    }
}

/// <summary>A user tests a device.</summary>
[Step("devices", "POST /push/subscriptions/{id}/test", Weight = 4, IsIdempotent = false)]
internal sealed record TestDevice(Browser Browser) : DeviceStep(Browser)
{
    protected override async Task<Outcome> RunOnAsync(TownWorld world, Device device)
    {
        var page = await world.SignInAsync(device.User);
        var reply = await page.PostAsync($"/push/subscriptions/{device.Id}/test");
        if (!device.IsOn || reply.Status is HttpStatusCode.TooManyRequests)
        {
            return Outcome.Refused;
        }

        var listed = await world.ReadMessageAsync(TownWorld.GetReference(reply.Required().Json.Text("id")));
        var to = device.User is Person.Ada ? Audience.ToAda : Audience.ToBob;
        world.Ledger.Save(
            new(listed.Reference, to, Senders.Library, listed.Summary, listed.Due)
            {
                Number = world.NextNumber(),
                Body = listed.Body,
                IsUrgent = true,
                ValidTo = listed.ValidTo,
                TestedDevice = device.Id,
            }
        );
        return Outcome.Done;
    }
}

/// <summary>A citizen blocks notifications. The product learns of it from the next 410.</summary>
[Step("push service", Weight = 8)]
internal sealed record BlockNotifications(Browser Browser) : Step<TownWorld>
{
    protected override Task<Outcome> RunInAsync(TownWorld world)
    {
        world.PushService.EndSubscription(Browser);
        return Task.FromResult(Outcome.Done);
    }
}

/// <summary>The push service fails, so pushes wait while people change their minds.</summary>
[Step("push service", Weight = 25)]
internal sealed record BreakPushService(Outage Outage) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.PushService.Outage != Outage;

    protected override Task<Outcome> RunInAsync(TownWorld world)
    {
        world.PushService.Outage = Outage;
        return Task.FromResult(Outcome.Done);
    }
}

/// <summary>The push service works again.</summary>
[Step(StepAttribute.Basics, Weight = 25)]
internal sealed record RepairPushService : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.IsPartnerFailing;

    protected override Task<Outcome> RunInAsync(TownWorld world)
    {
        world.PushService.Outage = null;
        world.PushService.RecoveredAt = world.Now;
        return Task.FromResult(Outcome.Done);
    }
}

/// <summary>The server does nothing for a day, so every waiting push has expired when it resumes.</summary>
[Step("operator", Weight = 8, IsIdempotent = false)]
internal sealed record StayDownForADay : Step<TownWorld>
{
    /// <remarks>The ledger does not follow a message that starts late.</remarks>
    protected override bool IsPossibleIn(TownWorld world) =>
        world.Ledger.Pushes.Values.Any(push => push.EndedBy is null && push.ExpiresAt > world.Now)
        && !world.Ledger.Messages.Values.Any(message => message.IsScheduled);

    protected override Task<Outcome> RunInAsync(TownWorld world)
    {
        foreach (var (key, push) in world.Ledger.Pushes.Where(push => push.Value.EndedBy is null).ToList())
        {
            world.Ledger.Pushes[key] = push with { EndedBy = "its expiry" };
        }

        world.Clock.JumpTo(world.Now.AddDays(1) + World.Margin);
        return Task.FromResult(Outcome.Done);
    }
}
