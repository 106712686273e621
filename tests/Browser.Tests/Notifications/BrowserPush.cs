using System.Threading.Channels;

namespace Actors.Browser.Tests.Notifications;

/// <summary>
/// Replaces Chromium's push service, which needs the internet, with a fake one. The page subscribes to the fake
/// service. The test takes each message that arrives there and passes it to the real service worker through the
/// DevTools protocol.
/// </summary>
internal sealed class BrowserPush
{
    private const string SubscribeScript = """
        (subscription) => {
          const key = 'test.subscribed';
          const bytes = (buffer) => Array.from(new Uint8Array(buffer));
          const made = (server) => ({
            endpoint: subscription.endpoint,
            options: { userVisibleOnly: true, applicationServerKey: new Uint8Array(server).buffer },
            toJSON: () => subscription,
            unsubscribe: async () => { localStorage.removeItem(key); return true; },
          });
          PushManager.prototype.getSubscription = async () => {
            const server = localStorage.getItem(key);
            return server === null ? null : made(JSON.parse(server));
          };
          PushManager.prototype.subscribe = async ({ applicationServerKey }) => {
            const server = bytes(applicationServerKey.buffer ?? applicationServerKey);
            localStorage.setItem(key, JSON.stringify(server));
            return made(server);
          };
        }
        """;

    private const string WaitForActivationScript = """
        async () => {
          const { active } = await navigator.serviceWorker.ready;
          while (active.state !== 'activated') await new Promise((resolve) => active.addEventListener('statechange', resolve, { once: true }));
        }
        """;

    private readonly IPage _page;
    private readonly ICDPSession _devTools;
    private readonly TaskCompletionSource<string> _registrationId = new();
    private readonly Channel<string> _completedEvents = Channel.CreateUnbounded<string>();
    private readonly string _origin;

    private BrowserPush(IPage page, ICDPSession tools, string origin, string scope)
    {
        _page = page;
        _devTools = tools;
        _origin = origin;
        _devTools.Event("ServiceWorker.workerRegistrationUpdated").OnEvent += (_, update) =>
        {
            foreach (var registration in update!.Value.GetProperty("registrations").EnumerateArray())
            {
                if (registration.GetProperty("scopeURL").GetString() == _origin + scope)
                {
                    _registrationId.TrySetResult(registration.GetProperty("registrationId").GetString()!);
                }
            }
        };
        _devTools.Event("BackgroundService.backgroundServiceEventReceived").OnEvent += (_, message) =>
        {
            var recorded = message!.Value.GetProperty("backgroundServiceEvent");
            if (recorded.GetProperty("eventName").GetString() == "Push event completed")
            {
                _completedEvents.Writer.TryWrite(recorded.GetProperty("eventMetadata").ToString());
            }
        };
    }

    /// <summary>Makes the API's pages on this phone subscribe to the fake push service instead of Chromium's.</summary>
    public static async Task<BrowserPush> AttachAsync(Phone phone, Uri server, PushDevice device, string scope = "/")
    {
        var origin = server.GetLeftPart(UriPartial.Authority);
        await phone.Browser.GrantPermissionsAsync(["notifications"], new() { Origin = origin });
        await phone.Page.AddInitScriptAsync($"({SubscribeScript})({JsonSerializer.Serialize(device.ToJson())})");
        var push = new BrowserPush(phone.Page, await phone.Browser.NewCDPSessionAsync(phone.Page), origin, scope);
        await push._devTools.SendAsync("ServiceWorker.enable");
        await push._devTools.SendAsync(
            "BackgroundService.setRecording",
            new() { ["service"] = "pushMessaging", ["shouldRecord"] = true }
        );
        await push._devTools.SendAsync("BackgroundService.startObserving", new() { ["service"] = "pushMessaging" });
        return push;
    }

    /// <summary>
    /// Delivers a message to the service worker once it is active, and waits until the worker has handled it.
    /// </summary>
    /// <remarks>
    /// Do not list the displayed notifications until this method completes. Listing them makes Chromium discard a
    /// notification that is stored but not yet displayed.
    /// </remarks>
    public async Task DeliverAsync(PushedMessage message)
    {
        await _page.EvaluateAsync(WaitForActivationScript);
        await _devTools.SendAsync(
            "ServiceWorker.deliverPushMessage",
            new Dictionary<string, object>
            {
                ["origin"] = _origin,
                ["registrationId"] = await _registrationId.Task,
                ["data"] = message.Text,
            }
        );
        var outcome = await _completedEvents
            .Reader.ReadAsync(TestContext.Current.CancellationToken)
            .AsTask()
            .WaitAsync(
                TimeSpan.FromMilliseconds(Phone.TimeoutMs),
                TimeProvider.System,
                TestContext.Current.CancellationToken
            );
        Assert.Contains("Success", outcome, StringComparison.Ordinal);
    }

    /// <summary>Returns the displayed notifications as "title|body|tag".</summary>
    public static Task<string[]> GetShownNotificationsAsync(Phone phone) =>
        phone.Page.EvaluateAsync<string[]>(
            "async () => (await (await navigator.serviceWorker.ready).getNotifications()).map((shown) => `${shown.title}|${shown.body}|${shown.tag}`)"
        );
}
