namespace Actors.SystemTests.Cluster;

/// <summary>
/// A test scenario that sends a notification and delays the push service's responses. A test can then kill a silo while
/// its deliveries are in flight.
/// </summary>
internal sealed class PushScenario : IAsyncDisposable
{
    // Enough users that every silo has deliveries to send.
    private const int UserCount = 48;
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);

    private readonly TaskCompletionSource _responseGate = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly PushServiceDouble _service;
    private string _notificationPath = "";

    private PushScenario(PushServiceDouble service)
    {
        _service = service;
        service.OnRequest = (_, _) => _responseGate.Task.WaitAsync(CancellationToken.None);
    }

    /// <summary>
    /// Sends a notification and waits until the push service has received a request for every user. The service does
    /// not respond until <see cref="AssertAllAreDeliveredAsync"/> is called.
    /// </summary>
    public static async Task<PushScenario> StartSendingAsync(ApiProcess api, CancellationToken cancellationToken)
    {
        var service = await PushServiceDouble.StartAsync();
        var scenario = new PushScenario(service);
        using var portal = api.CreateClient();
        var users = Enumerable.Range(0, UserCount).Select(number => $"cluster-{number}").ToList();
        foreach (var user in users)
        {
            await SubscribeAsync(portal, service, user, cancellationToken);
        }

        using var sent = await portal.PostAsJsonAsync(
            "/api/notifications".ToUri(),
            new
            {
                users,
                origin = "permits",
                summary = "Closed on Monday",
            },
            cancellationToken
        );
        scenario._notificationPath = $"/api/notifications/{(string)(await sent.ReadJsonAsync())["id"]!}";
        await PollUntilAsync(
            portal,
            scenario._notificationPath,
            body => (bool)body["done"]! && service.RequestCount >= UserCount,
            cancellationToken
        );
        return scenario;
    }

    /// <summary>
    /// Lets the push service respond, and waits until the API reports the notification as sent to every user.
    /// </summary>
    public async Task AssertAllAreDeliveredAsync(ApiProcess api, CancellationToken cancellationToken)
    {
        _responseGate.SetResult();
        using var client = api.CreateClient();
        await PollUntilAsync(
            client,
            _notificationPath,
            body => (long?)body["counts"]!["sent"] == UserCount,
            cancellationToken
        );

        var tags = new Dictionary<string, string>(StringComparer.Ordinal);
        var keys = new HashSet<string>(StringComparer.Ordinal);
        while (tags.Count < UserCount || _service.HasUnreadMessages)
        {
            var message = await _service.WaitForNextMessageAsync(cancellationToken);
            keys.Add(
                VapidHeader
                    .ParseAndValidate(
                        message.Headers["authorization"],
                        _service.Origin,
                        TimeProvider.System.GetUtcNow()
                    )
                    .Key
            );

            // A resent message must keep its tag, so that the browser shows it only once.
            tags.TryAdd(message.Endpoint, (string)message.Json["tag"]!);
            Assert.Equal(tags[message.Endpoint], (string)message.Json["tag"]!);
        }

        Assert.Single(keys);
        Assert.Empty(_service.RejectionReasons);
    }

    public async ValueTask DisposeAsync()
    {
        _responseGate.TrySetResult();
        await _service.DisposeAsync();
    }

    private static async Task SubscribeAsync(
        HttpClient portal,
        PushServiceDouble service,
        string user,
        CancellationToken cancellationToken
    )
    {
        using var minted = await portal.PostAsync(
            $"/api/users/{user}/tokens".ToUri(),
            content: null,
            cancellationToken
        );
        using var request = new HttpRequestMessage(HttpMethod.Post, "/push/subscriptions")
        {
            Content = JsonContent.Create(service.Subscribe().ToJson()),
        };
        request.Headers.Authorization = new AuthenticationHeaderValue(
            "Bearer",
            (string)(await minted.ReadJsonAsync())["token"]!
        );
        using var response = await portal.SendAsync(request, cancellationToken);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(cancellationToken));
    }

    private static async Task PollUntilAsync(
        HttpClient client,
        string path,
        Predicate<JsonNode> condition,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            using var response = await client.GetAsync(path.ToUri(), cancellationToken);
            if (response.IsSuccessStatusCode && condition(await response.ReadJsonAsync()))
            {
                return;
            }

            await Task.Delay(s_pollInterval, TimeProvider.System, cancellationToken);
        }
    }
}
