namespace Actors.Notifications.Tests.Grains;

/// <summary>A test cluster with scripted push services and a fake clock.</summary>
internal sealed class NotificationWorld : IAsyncDisposable
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);

    /// <summary>Ends the IDs of this world in a shared cluster. It is empty if the world owns the cluster.</summary>
    private readonly string _suffix;
    private int _deviceCount;
    private int _messageCount;

    private NotificationWorld(GrainCluster cluster, ScriptedPushSender sender, string suffix)
    {
        _suffix = suffix;
        Cluster = cluster;
        Sender = sender;
    }

    public GrainCluster Cluster { get; }

    public ScriptedPushSender Sender { get; }

    public DateTimeOffset Now => Cluster.Clock.GetUtcNow();

    public string PushServiceUrl => $"https://push{_suffix}.example.org";

    /// <summary>Starts a cluster for one test. See <see cref="SharedCluster"/> for when that is needed.</summary>
    public static async Task<NotificationWorld> StartAsync(short siloCount = 1)
    {
        var sender = new ScriptedPushSender();
        var cluster = await GrainCluster.StartAsync(options =>
        {
            options.SiloCount = siloCount;
            options.ConfigureServices = services =>
                services.AddSingleton<IPushSender>(provider =>
                {
                    sender.Time = provider.GetRequiredService<TimeProvider>();
                    return sender;
                });
        });
        return new NotificationWorld(cluster, sender, suffix: "");
    }

    /// <summary>Creates a world in a shared cluster.</summary>
    public static NotificationWorld CreateIn(GrainCluster cluster, int number) =>
        new(cluster, new() { Time = cluster.Clock }, string.Create(CultureInfo.InvariantCulture, $"-{number}"));

    public string GetUserId(string name) => name + _suffix;

    public IUserGrain GetUserGrain(string name) => Cluster.Grains.GetUserGrain(GetUserId(name));

    /// <summary>Subscribes a new device for a user and returns the device ID.</summary>
    public async Task<string> SubscribeNewDeviceAsync(string user, string? service = null)
    {
        var endpoint = string.Create(CultureInfo.InvariantCulture, $"{service ?? PushServiceUrl}/{++_deviceCount}");
        return (
            await GetUserGrain(user)
                .SubscribeDeviceAsync(
                    new SubscribeDevice(
                        new PushSubscription(endpoint, [4], [1], Expires: null),
                        "Chrome",
                        Replaces: null
                    )
                )
        ).Id;
    }

    /// <summary>Sends a message to a user and returns the message ID.</summary>
    public async Task<string> SendAsync(
        string user,
        string title,
        Func<NotificationContent, NotificationContent>? change = null
    )
    {
        var id = string.Create(CultureInfo.InvariantCulture, $"m{++_messageCount}{_suffix}");
        var content = new NotificationContent(
            "permits",
            title,
            "",
            Url: null,
            Icon: null,
            Image: null,
            Locale: null,
            [],
            Ttl: 604_800,
            Urgency.Normal,
            Topic: null,
            ValidFrom: null,
            ValidTo: null
        );
        var sent = await Cluster
            .Grains.GetMessageGrain(id)
            .SendAsync(new SendMessage([1], change?.Invoke(content) ?? content, GetUserId(user), [], Group: null));
        Assert.Equal(SendStatus.Accepted, sent);
        return id;
    }

    /// <summary>Returns the deliveries of a message.</summary>
    public Task<ImmutableArray<DeliveryInfo>> GetDeliveriesAsync(string message) =>
        Cluster.Grains.GetMessageGrain(message).GetDeliveriesAsync(message);

    /// <summary>Advances the clock in steps until a condition is true.</summary>
    public async Task AdvanceUntilAsync(Func<Task<bool>> condition, TimeSpan step)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (!await condition())
        {
            if (TimeProvider.System.GetElapsedTime(began) > s_timeout)
            {
                var statistics = await Cluster.Grains.GetPushStatisticsGrain().ReadAsync(DateTimeOffset.MinValue);
                Assert.Fail(
                    $"Timed out at {Now:u}. Accepted: {string.Join(", ", Sender.AcceptedTitles)}. "
                        + $"Statistics: {string.Join(", ", statistics)}."
                );
            }

            Cluster.Clock.Advance(step);
            await Task.Delay(TimeSpan.FromMilliseconds(1), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Advances the clock until the push service has accepted these titles, and asserts their order.</summary>
    public async Task AdvanceUntilAcceptedAsync(TimeSpan step, params string[] titles)
    {
        await AdvanceUntilAsync(() => Task.FromResult(Sender.AcceptedTitles.Count >= titles.Length), step);
        Assert.Equal(titles, Sender.AcceptedTitles);
    }

    public ValueTask DisposeAsync()
    {
        // Let the deliveries that still wait succeed, so that they are not retried during later tests.
        Sender.Respond = _ => ScriptedPushSender.Success;
        return _suffix is "" ? Cluster.DisposeAsync() : ValueTask.CompletedTask;
    }
}
