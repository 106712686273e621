using Actors.ApiKit.Simulation;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A kiosk page. It keeps the jobs that it receives, until a step prints them.</summary>
internal sealed class KioskDevice(ShopWorld world) : Device(world, Terminal.Kiosk)
{
    private readonly HashSet<string> _received = [];
    private readonly HashSet<string> _cancelled = [];
    private HubClient? _hub;

    /// <summary>The jobs that it has not finished, oldest first. It does not drop cancelled ones.</summary>
    public List<JsonNode> Jobs { get; } = [];

    /// <summary>The jobs that it was allowed to print.</summary>
    public HashSet<string> Acknowledged { get; } = [];

    public Uri Address => new(Shop.Installation.BaseAddress, $"/hubs/terminals?access_token={Token}");

    /// <summary>Calls the hub, and offers the call to <see cref="Repeat"/>. Returns null if the hub refuses.</summary>
    public Task<JsonElement?> CallAsync(string method, object argument)
    {
        Shop.RememberRequest(() => InvokeAsync(method, argument));
        return InvokeAsync(method, argument);
    }

    public Task ReportPrinterAsync() => InvokeAsync("Printer", new { abilities = new { twoSided = IsDuplex } });

    public async Task DownloadAsync(JsonNode job)
    {
        foreach (var file in job.Items("files"))
        {
            (await Http.GetAsync($"/print/static/{file["filename"]}")).Required();
        }
    }

    protected override async Task OpenAsync()
    {
        _hub = await HubClient.ConnectAsync(Address, World.Cancellation);
        await ReportPrinterAsync();
    }

    protected override async Task CloseAsync()
    {
        await _hub!.DisposeAsync();
        _received.Clear();
        _cancelled.Clear();
        Jobs.RemoveAll(job => !Acknowledged.Contains(job.Text("id")));
    }

    protected override bool HasReceived(TerminalInfo state) =>
        state.Jobs.All(job => HasReceived($"{job.Id}", job.Progress.State));

    protected override async Task ReadMessagesAsync()
    {
        while (_hub!.Events.TryRead(out var received))
        {
            var message = JsonNode.Parse(received.Argument.GetRawText())!;
            switch (received.Method)
            {
                case "Token":
                    QrCode = message.Text("qrToken");
                    break;
                case "Command":
                    ReceiveCommand();
                    await InvokeAsync("Acknowledge", message.Text("id"));
                    break;
                case "Cancelled":
                    _cancelled.Add($"{message}");
                    break;
                case "Job" when message.Flag("isBadge"):
                    await ReceiveBadgeAsync(message);
                    break;
                case "Job":
                    ReceiveJob(message);
                    break;
            }
        }
    }

    private bool HasReceived(string job, PrintState state)
    {
        var isCancelled =
            state is PrintState.Cancelled
            && Shop.Ledger.Orders.Exists(order => order.Job == job && order.State is "cancelled");
        if (isCancelled && _received.Contains(job))
        {
            return _cancelled.Contains(job);
        }

        return state is not PrintState.Queued || _received.Contains(job);
    }

    private async Task ReceiveBadgeAsync(JsonNode job)
    {
        var id = job.Text("id");
        _received.Add(id);
        if ((await InvokeAsync("Acknowledge", id))?.GetBoolean() is true)
        {
            await PrintBadgeAsync(job.Items("files").Single());
            await InvokeAsync("Progress", new { id, state = "done" });
        }
    }

    private void ReceiveJob(JsonNode job)
    {
        var id = job.Text("id");
        var orders = Shop.Ledger.Orders.FindAll(order => order.Job == id);
        var isNew = _received.Add(id) && !Acknowledged.Contains(id);
        Invariant.Holds(
            ShopInvariants.PrintsOnce,
            isNew && orders.Count == job.Items("files").Count,
            $"The kiosk got {job}"
        );
        foreach (var (file, order) in job.Items("files").Zip(orders))
        {
            CheckFile(file, order);
        }

        Jobs.Add(job);
    }

    private async Task<JsonElement?> InvokeAsync(string method, object argument)
    {
        try
        {
            return await _hub!.InvokeAsync(method, World.Cancellation, argument);
        }
        catch (HubException refusal)
        {
            Shop.Trace?.Invoke($"    {method}: {refusal.Message}");
            return null;
        }
    }
}
