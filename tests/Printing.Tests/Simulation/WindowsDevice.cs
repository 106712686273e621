using System.Collections.Concurrent;
using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A print-api terminal. It downloads and prints each job as soon as it arrives.</summary>
internal sealed class WindowsDevice(ShopWorld world) : Device(world, Terminal.Windows)
{
    /// <summary>How long it needs its download folder, which the next job empties.</summary>
    private static readonly TimeSpan s_printingTime = TimeSpan.FromSeconds(30);

    private ConcurrentQueue<JsonNode> _messages = new();
    private WindowsTerminal? _socket;
    private int _receivedJobs;
    private DateTimeOffset _downloadedAt;

    /// <summary>Whether its power fails before the last file of the next job.</summary>
    public bool IsAboutToFail { get; set; }

    /// <summary>The answer to its last PIN, until it tries to download that file.</summary>
    public (JsonNode File, string Print)? Lookup { get; set; }

    /// <summary>Whether the API owes it a job or a badge, and waits only for the last one to be printed.</summary>
    public bool IsOwedAJob =>
        IsConnected
        && (
            Shop.Ledger.Prints.Exists(print => print is { Terminal: Terminal.Windows, IsWaiting: true, Job: not null })
            || Shop.Door.FindDueBadge(Terminal) is not null
        );

    /// <summary>Sends the request of a typed PIN.</summary>
    public Task<Reply> LookUpAsync(string pin) => Http.GetAsync($"/print/file/{pin}");

    /// <summary>Downloads the file of the last PIN. Returns false if that is refused.</summary>
    public Task<bool> TryPrintLookupAsync()
    {
        var (file, print) = Lookup!.Value;
        Lookup = null;
        return TryPrintAsync(file, Shop.Ledger.GetPrint(print));
    }

    public override void Forget()
    {
        base.Forget();
        Lookup = null;
        _downloadedAt = default;
    }

    protected override async Task OpenAsync()
    {
        _messages = new();
        _receivedJobs = 0;
        _socket = await WindowsTerminal.ConnectAsync(Shop.Installation.BaseAddress, Token, World.Cancellation);
        ListenAsync(_socket, _messages).Ignore();
    }

    protected override async Task CloseAsync() => await _socket!.DisposeAsync();

    protected override bool HasReceived(TerminalTraffic.Connection sent) => _receivedJobs >= sent.WantedJobs.Count();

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

            if (message.Items("files") is [_, ..] files)
            {
                await PrintJobAsync(files);
            }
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
        _receivedJobs++;
        Invariant.Holds(
            "printing: the Windows terminal gets no job within 30 seconds of a download",
            Shop.Now - _downloadedAt >= s_printingTime,
            $"It got {files[0]} after {Shop.Now - _downloadedAt}."
        );
        foreach (var file in files)
        {
            if (BadgeJob.ParseFileName(file.Text("filename")) is not null)
            {
                await PrintBadgeAsync(file);
                _downloadedAt = Shop.Now;
                return;
            }

            if (IsAboutToFail && file == files[^1])
            {
                IsAboutToFail = false;
                IsOn = false;
                await DisconnectAsync();
                return;
            }

            var print = Shop.Ledger.Prints.Find(print =>
                print is { Terminal: Terminal.Windows, IsWaiting: true, Job: not null }
                && Shop.Ledger.Get(print.Upload).StoredName == DownloadNames.GetStoredName(file.Text("filename"))
            );
            Invariant.Holds(ShopInvariants.OneWish, print is not null, $"The Windows terminal got {file}");
            await TryPrintAsync(file, print);
        }
    }

    /// <summary>A download prints the whole file, and is all that the API learns of it.</summary>
    private async Task<bool> TryPrintAsync(JsonNode file, Print print)
    {
        CheckFile(file, print);
        if (!await TryDownloadAsync(file.Text("filename"), print))
        {
            return false;
        }

        _downloadedAt = Shop.Now;
        Shop.Ledger.Tell(print with { Paper = print.Sheets }, Stage.Over, Shop.Now);
        return true;
    }
}
