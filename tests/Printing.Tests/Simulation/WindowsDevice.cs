using System.Collections.Concurrent;
using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A print-api terminal. It downloads and prints each job as soon as it arrives.</summary>
internal sealed class WindowsDevice(ShopWorld world) : Device(world, Terminal.Windows)
{
    private ConcurrentQueue<JsonNode> _messages = new();
    private WindowsTerminal? _socket;

    /// <summary>Whether its power fails before the last file of the next job.</summary>
    public bool IsAboutToFail { get; set; }

    /// <summary>Sends the request of a typed PIN.</summary>
    public Task<Reply> FetchAsync(string pin) => Http.GetAsync($"/print/file/{pin}");

    /// <summary>Downloads a file, which prints it.</summary>
    public async Task PrintAsync(JsonNode file, Order order)
    {
        CheckFile(file, order);
        var content = (await Http.GetAsync($"/print/static/{file["filename"]}")).Required().Body;
        var uploaded = PdfBuilder.WithPageCount((int)Shop.Ledger.Get(order.Upload).Document);
        Invariant.Holds(
            "printing: a terminal downloads what was uploaded",
            content.SequenceEqual(uploaded),
            order.Upload
        );
    }

    protected override async Task OpenAsync()
    {
        _messages = new();
        _socket = await WindowsTerminal.ConnectAsync(Shop.Installation.BaseAddress, Token, World.Cancellation);
        ListenAsync(_socket, _messages).Ignore();
    }

    protected override async Task CloseAsync() => await _socket!.DisposeAsync();

    protected override bool HasReceived(TerminalInfo state) => state.Waiting == 0;

    protected override async Task ReadMessagesAsync()
    {
        while (IsConnected && _messages.TryDequeue(out var message))
        {
            Invariant.Holds("printing: a terminal can connect", message["error"] is null, $"{message}");
            QrCode = message.Text("qr_token");
            if (message.Flag("reboot"))
            {
                ReceiveCommand();
            }

            await PrintJobAsync(message.Items("files"));
        }
    }

    /// <summary>Also answers pings. It ends with an exception when the socket is aborted.</summary>
    private static async Task ListenAsync(WindowsTerminal socket, ConcurrentQueue<JsonNode> messages)
    {
        while (await socket.ReadAsync(World.Cancellation) is { } message)
        {
            messages.Enqueue(message);
        }
    }

    private async Task PrintJobAsync(List<JsonNode> files)
    {
        foreach (var file in files)
        {
            if (BadgeJob.ParseFileName(file.Text("filename")) is not null)
            {
                await PrintBadgeAsync(file);
                return;
            }

            if (IsAboutToFail && file == files[^1])
            {
                IsAboutToFail = false;
                IsOn = false;
                await DisconnectAsync();
                return;
            }

            var order = Shop.Ledger.Orders.Find(order =>
                order is { Terminal: Terminal.Windows, IsWaiting: true }
                && Shop.Ledger.Get(order.Upload).StoredName == DownloadNames.GetStoredName(file.Text("filename"))
            );
            Invariant.Holds(ShopInvariants.OneWish, order is not null, $"The Windows terminal got {file}");
            Invariant.Holds(ShopInvariants.StaysGone, Shop.IsLive(Shop.Ledger.Get(order.Upload)), $"{order} was sent");
            await PrintAsync(file, order);
            Shop.Ledger.Update(order, order with { State = "taken", IsDownloaded = true });
            Shop.Ledger.AddPrintout(order.Upload, Terminal.Windows, Shop.Now, order.Sheets, order.Job);
        }
    }
}
