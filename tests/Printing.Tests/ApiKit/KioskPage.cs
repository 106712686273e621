namespace Actors.ApiKit;

/// <summary>A hub client that simulates a kiosk page.</summary>
internal sealed class KioskPage : IAsyncDisposable
{
    private readonly HubClient _hub;

    private KioskPage(HubClient hub) => _hub = hub;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<KioskPage> OpenAsync(Uri server, string token) =>
        new(await HubClient.ConnectAsync(new Uri(server, $"/hubs/terminals?access_token={token}"), Cancellation));

    /// <summary>Returns the next message of the given kind and discards other messages.</summary>
    public async Task<JsonNode> WaitForMessageAsync(string kind)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(Poll.Timeout);
        while (true)
        {
            var hubEvent = await _hub.Events.ReadAsync(timeout.Token);
            if (hubEvent.Method == kind)
            {
                return JsonNode.Parse(hubEvent.Argument.GetRawText())!;
            }
        }
    }

    /// <summary>Waits until the API closes the connection, and returns the reason.</summary>
    public async Task<string?> WaitForCloseAsync()
    {
        while (await _hub.Events.WaitToReadAsync(Cancellation).AsTask().WaitAsync(Poll.Timeout, Cancellation))
        {
            _hub.Events.TryRead(out _);
        }

        return _hub.CloseReason;
    }

    public async Task<bool> AcknowledgeAsync(string id) =>
        (await _hub.InvokeAsync("Acknowledge", Cancellation, id)).GetBoolean();

    public Task ReportProgressAsync(
        string id,
        string state,
        int? sheet = null,
        int? of = null,
        string? reason = null
    ) =>
        _hub.InvokeAsync(
            "Progress",
            Cancellation,
            new
            {
                id,
                state,
                sheet,
                of,
                reason,
            }
        );

    public Task ReportFailureAsync(string id, string reason, int printed) =>
        _hub.InvokeAsync(
            "Progress",
            Cancellation,
            new
            {
                id,
                state = "failed",
                reason,
                printed,
            }
        );

    public Task ReportPrinterAsync(bool twoSided = true, bool? colour = null, string? problem = null)
    {
        string[] paperSizes = ["iso_a4_210x297mm", "na_letter_8.5x11in"];
        var abilities = new
        {
            twoSided,
            colour,
            paperSizes,
        };
        return _hub.InvokeAsync("Printer", Cancellation, new { abilities, problem });
    }

    public async Task<JsonNode> PrintAsync(string pin) =>
        JsonNode.Parse((await _hub.InvokeAsync("Print", Cancellation, pin)).GetRawText())!;

    public async Task<int> GetPinLockSecondsAsync() =>
        (await _hub.InvokeAsync("GetPinLockSeconds", Cancellation)).GetInt32();

    public Task SendInvalidProgressAsync() => _hub.InvokeAsync("Progress", Cancellation, new { state = "on fire" });

    public ValueTask DisposeAsync() => _hub.DisposeAsync();
}
