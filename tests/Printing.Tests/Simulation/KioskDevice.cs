using Actors.ApiKit.Simulation;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Printing.Tests.Simulation;

/// <summary>
/// The terminal page, with CUPS or in a plain browser. It prints one job at a time, as far as a step lets it, and
/// writes each sheet in the ledger.
/// </summary>
internal sealed class KioskDevice(ShopWorld world, Terminal terminal) : Device(world, terminal)
{
    /// <summary>The page hands over ten sheets at a time, which would be any file of this world as a whole.</summary>
    private const int BrowserBatch = 2;

    private readonly HashSet<string> _received = [];
    private readonly List<KioskJob> _waiting = [];
    private HubClient? _hub;

    /// <summary>The job that it has begun, until the API has its last report.</summary>
    private KioskJob? _current;

    public bool IsPrinting => _current is { HasEnded: false };

    public bool IsStopped => _current is { State: "stopped" };

    /// <summary>Whether it has a job to go on with, or can ask for the next one.</summary>
    public bool HasWork => IsPrinting || (IsConnected && _waiting.Count > 0);

    /// <summary>The sheets that are missing from the file that it prints, and from the whole job.</summary>
    public (int OfFile, int OfJob) SheetsLeft =>
        (NextPrint is { } next ? next.Sheets - next.Paper : 0, Prints.Sum(print => print.Sheets - print.Paper));

    private Uri Address => new(Shop.Installation.BaseAddress, $"/hubs/terminals?access_token={Token}");

    private List<Print> Prints => _current?.Files.ConvertAll(file => Shop.Ledger.GetPrint(file.Print)) ?? [];

    private Print? NextPrint => Prints.Find(print => print.Paper < print.Sheets);

    /// <summary>Calls the hub, and offers the call to <see cref="Repeat"/>. Returns null if the hub refuses.</summary>
    public Task<JsonElement?> CallAsync(string method, object argument)
    {
        Shop.RememberRequest(() => InvokeAsync(method, argument));
        return InvokeAsync(method, argument);
    }

    public Task ReportPrinterAsync() => InvokeAsync("Printer", new { abilities = new { twoSided = IsDuplex } });

    /// <summary>Asks whether it may print its oldest job, and downloads the first file if so.</summary>
    public async Task BeginNextJobAsync()
    {
        var job = _waiting[0];
        _waiting.Remove(job);
        var mayPrint = (await InvokeAsync("Acknowledge", job.Id))?.GetBoolean();
        Invariant.Holds("printing: a terminal is told of each job that it must drop", mayPrint is true, $"{job}");
        _current = job;
        if (await TryDownloadAsync(Prints[0]))
        {
            await ReportAsync("printing");
        }
    }

    /// <summary>Clears a jam, and prints at least this many sheets. Without a network, it ends with its file.</summary>
    public async Task FeedAsync(int sheets)
    {
        if (IsStopped)
        {
            await ReportAsync("printing");
        }

        while (sheets > 0 && IsPrinting && NextPrint is { } print && await TryDownloadAsync(print))
        {
            Invariant.Holds(ShopInvariants.NeverTheRest, !IsConnected || !print.IsWithdrawn, $"{print}");
            sheets -= FeedBatch(print);
            await ReportAsync("printing");
        }
    }

    /// <summary>Tells the API how far the job is. Without a network, the report waits until there is one.</summary>
    public async Task ReportAsync(string state, string? reason = null)
    {
        if (_current is { HasEnded: false } job)
        {
            job.State = state;
            job.Reason = reason;
            await SendReportAsync();
        }
    }

    /// <remarks>A page that has lost its power gives up its job, and says so when it is back.</remarks>
    public override async Task UnplugAsync(bool losesPower)
    {
        await base.UnplugAsync(losesPower);
        if (losesPower)
        {
            await ReportAsync("failed");
        }
    }

    public override void Forget()
    {
        base.Forget();
        DropJobs();
    }

    public void DropJobs()
    {
        _current = null;
        _waiting.Clear();
    }

    protected override async Task OpenAsync() => _hub = await HubClient.ConnectAsync(Address, World.Cancellation);

    protected override async Task GreetAsync()
    {
        await ReportPrinterAsync();
        await SendReportAsync();
    }

    protected override async Task CloseAsync()
    {
        await _hub!.DisposeAsync();
        _received.Clear();
        _waiting.Clear();
        _current?.IsFeeding = false;
    }

    protected override bool HasReceived(TerminalTraffic.Connection sent) =>
        sent.WantedJobs.All(_received.Contains)
        && !_waiting.Append(_current).Any(job => job is not null && sent.Cancelled.ContainsKey(job.Id));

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
                    await DropAsync($"{message}");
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

    private int FeedBatch(Print print)
    {
        var sheets = Math.Min(Terminal is Terminal.Browser ? BrowserBatch : 1, print.Sheets - print.Paper);
        Shop.Ledger.Update(print with { Paper = print.Paper + sheets });
        _current!.IsFeeding = print.Paper + sheets < print.Sheets;
        return sheets;
    }

    /// <summary>Downloads a file when its turn comes. If that is refused, the job fails.</summary>
    private async Task<bool> TryDownloadAsync(Print print)
    {
        var file = _current!.Files.Single(file => file.Print == print.Id);
        if (file.IsDownloaded || !IsConnected)
        {
            return file.IsDownloaded;
        }

        file.IsDownloaded = await TryDownloadAsync(file.Name, print);
        if (!file.IsDownloaded)
        {
            await ReportAsync("failed", "file-missing");
        }

        return file.IsDownloaded;
    }

    private async Task SendReportAsync()
    {
        if (!IsConnected || _current is not { } job)
        {
            return;
        }

        // Only CUPS can say what came out of a failed job. A browser knows what it has handed over.
        var prints = Prints;
        var sheet = prints.Sum(print => print.Paper);
        var report = new
        {
            job.Id,
            job.State,
            job.Reason,
            sheet,
            of = prints.Sum(print => print.Sheets),
            printed = job.State is "failed" && Terminal is Terminal.Kiosk ? sheet : (int?)null,
        };
        Shop.Trace?.Invoke($"    {Terminal}: {report}");
        await CallAsync("Progress", report);
        RecordReport(job, prints);
        if (job.HasEnded)
        {
            _current = null;
        }
    }

    private void RecordReport(KioskJob job, List<Print> prints)
    {
        // The files after a cancelled one have left the job, although the page does not know it.
        var own = Shop.Ledger.GetJob(prints[0]);
        var next = NextPrint;
        foreach (var print in own)
        {
            // The last sheet of a job can still jam.
            var isComplete = print.Paper == print.Sheets && print != own[^1];
            var stage = print.Stage switch
            {
                _ when job.HasEnded || isComplete => Stage.Over,
                Stage.Over or Stage.Lost => print.Stage,
                _ when IsStopped => Stage.Stopped,
                _ => print.Paper > 0 || print == next ? Stage.Printing : Stage.Waiting,
            };
            if (print.Paper > print.Told && print.BeganAt is { } beganAt)
            {
                Shop.Past.MayCorrect(beganAt);
            }

            Shop.Ledger.Tell(print, stage, Shop.Now);
        }

        Shop.Withdrawals.ApplyStandingReasons();
    }

    private async Task DropAsync(string id)
    {
        _waiting.RemoveAll(job => job.Id == id);
        if (_current?.Id != id)
        {
            return;
        }

        // A browser cannot take back the batch that it has handed to the printer.
        if (Terminal is Terminal.Browser && _current.IsFeeding)
        {
            FeedBatch(NextPrint!);
        }

        await ReportAsync("failed", "cancelled");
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
        var prints = Sent.Jobs[id].ConvertAll(Shop.Ledger.GetPrint);
        var isNew = _received.Add(id) && prints.TrueForAll(print => print.Paper == 0);
        Invariant.Holds(ShopInvariants.PrintsOnce, isNew, $"{Terminal} got {job}");
        var files = new List<KioskFile>();
        foreach (var (file, print) in job.Items("files").Zip(prints))
        {
            CheckFile(file, print);
            files.Add(new(print.Id, file.Text("filename")));
        }

        _waiting.Add(new(id, files));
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

    private sealed record KioskFile(string Print, string Name)
    {
        public bool IsDownloaded { get; set; }
    }

    private sealed record KioskJob(string Id, List<KioskFile> Files)
    {
        public string State { get; set; } = "printing";

        public string? Reason { get; set; }

        /// <summary>Whether the printer is in the middle of a file.</summary>
        public bool IsFeeding { get; set; }

        public bool HasEnded => State is "done" or "failed";
    }
}
