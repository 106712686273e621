namespace Actors.Browser.Tests.Tallying;

/// <summary>Controls service workers through the Chrome DevTools Protocol.</summary>
internal sealed class ServiceWorkerControls
{
    private readonly ICDPSession _session;
    private readonly TaskCompletionSource<string> _registrationId = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );

    private ServiceWorkerControls(ICDPSession session) => _session = session;

    /// <summary>
    /// Opens a DevTools session on <paramref name="page"/>. Pass a page that the service worker does not control, such
    /// as a blank one.
    /// </summary>
    public static async Task<ServiceWorkerControls> AttachAsync(IBrowserContext browser, IPage page)
    {
        var controls = new ServiceWorkerControls(await browser.NewCDPSessionAsync(page));
        controls._session.Event("ServiceWorker.workerRegistrationUpdated").OnEvent += (_, message) =>
            controls.RecordRegistration(message);
        await controls._session.SendAsync("ServiceWorker.enable");
        return controls;
    }

    /// <summary>Dispatches the background sync event, as the browser does when the network returns.</summary>
    public async Task DispatchSyncAsync(Uri origin, string tag) =>
        await _session.SendAsync(
            "ServiceWorker.dispatchSyncEvent",
            new()
            {
                ["origin"] = origin.GetLeftPart(UriPartial.Authority),
                ["registrationId"] = await _registrationId.Task.WaitAsync(TimeSpan.FromMinutes(2)),
                ["tag"] = tag,
                ["lastChance"] = false,
            }
        );

    private void RecordRegistration(JsonElement? message)
    {
        foreach (var registration in message?.GetProperty("registrations").EnumerateArray() ?? [])
        {
            _registrationId.TrySetResult(registration.GetProperty("registrationId").GetString()!);
        }
    }
}
