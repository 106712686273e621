using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A print terminal on a real socket.</summary>
internal abstract class Device(ShopWorld world, Terminal terminal)
{
    private static readonly TimeSpan s_renewalInterval = TimeSpan.FromSeconds(5);

    private TerminalTraffic.Connection _connection = new();

    public string Id { get; private set; } = "";

    public string Token { get; private set; } = "";

    /// <summary>Whether it has power and a network, and so connects whenever it can.</summary>
    public bool IsOn { get; set; } = true;

    public bool IsConnected { get; private set; }

    public bool IsRemoved { get; set; }

    public bool IsDuplex { get; set; } = true;

    /// <summary>The text of the QR code on its screen.</summary>
    public string QrCode { get; protected set; } = "";

    /// <summary>A claim that a visitor's phone holds for this terminal.</summary>
    public (string Text, DateTimeOffset Until)? Claim { get; set; }

    protected ShopWorld Shop => world;

    protected Client Http => world.Public.WithToken(Token);

    private ITerminalGrain Grain => world.Get<IGrainFactory>().GetTerminalGrain(Id);

    public async Task AddAsync()
    {
        var created = (await world.Staff.PostAsync("/api/print/terminals", new { name = $"{terminal}" }))
            .Required()
            .Json;
        Id = created.Text("id");
        Token = created.Text("token");
    }

    public async Task ConnectAsync()
    {
        world.CancelAbandonedOrders();
        _connection = world.Traffic.Expect(Grain.GetGrainId());
        QrCode = "";
        await OpenAsync();
        IsConnected = true;
        await WaitUntilAsync("shows a QR code", () => QrCode.Length > 0 && _connection.Id != Guid.Empty);
    }

    public async Task DisconnectAsync()
    {
        if (!IsConnected)
        {
            return;
        }

        RecordPresence();
        IsConnected = false;
        await CloseAsync();
        await WaitUntilAsync("is known to be gone", () => _connection.HasEnded);
        var taken = world.Ledger.Orders.FindAll(order =>
            order.Terminal == terminal && order.IsOpen && !order.IsWaiting
        );
        taken.ForEach(order => world.Ledger.SetState(order.Job!, "unknown"));
    }

    public void RecordPresence()
    {
        if (IsConnected)
        {
            world.Ledger.SeenAt = world.Ledger.SeenAt.SetItem(terminal, world.Now);
        }
    }

    /// <summary>Waits until the API has dealt with the connection after the clock's last move.</summary>
    public async Task WaitForRenewalAsync()
    {
        if (IsConnected && IsRemoved)
        {
            await WaitUntilAsync("is disconnected once it is removed", () => _connection.HasEnded);
            await DisconnectAsync();
        }
        else if (IsConnected)
        {
            await WaitUntilAsync("is renewed", () =>
                _connection.HasEnded || _connection.RenewedAt > world.Now - s_renewalInterval
            );
        }
    }

    /// <summary>Receives all that has been sent, and does what the device does without a person.</summary>
    public Task CatchUpAsync() => WaitUntilAsync("gets its jobs, commands and QR codes", async () =>
        {
            var state = await Grain.GetAsync();
            var hasQrCode = QrCode.EndsWith(_connection.QrToken, StringComparison.Ordinal);
            var isServed = hasQrCode && HasReceived(state) && !world.Ledger.Commands.Contains(terminal);
            return isServed || !IsConnected || _connection.HasEnded;
        });

    protected abstract Task OpenAsync();

    protected abstract Task CloseAsync();

    /// <summary>Handles the messages that have arrived.</summary>
    protected abstract Task ReadMessagesAsync();

    protected abstract bool HasReceived(TerminalInfo state);

    protected void ReceiveCommand()
    {
        Invariant.Holds(
            "printing: a command reaches its terminal once",
            world.Ledger.Commands.Contains(terminal),
            $"{terminal}"
        );
        world.Ledger.Commands = world.Ledger.Commands.Remove(terminal);
    }

    protected async Task PrintBadgeAsync(JsonNode file)
    {
        var badge = world.Ledger.Badges.FindLast(badge => badge.Terminal == terminal && !badge.IsPrinted);
        var isDue = badge is not null && world.Now - badge.At < BadgeDoor.MaxWait + World.Margin;
        Invariant.Holds("printing: a badge comes out once, and within half an hour", isDue, $"{terminal}: {badge}");
        var path = $"/print/static/{file["filename"]}";
        Invariant.Holds(
            "printing: only its terminal can download a badge",
            !(await world.Public.GetAsync(path)).IsSuccess,
            path
        );
        (await Http.GetAsync(path)).Required();
        world.Ledger.Badges = world.Ledger.Badges.Replace(badge!, badge! with { IsPrinted = true });
    }

    /// <summary>Checks that a file of a message is what an order asked for.</summary>
    protected void CheckFile(JsonNode file, Order order)
    {
        var upload = world.Ledger.Get(order.Upload);
        Invariant.Agree(
            "printing: a terminal gets the file and the options that were asked for",
            upload.Name,
            ("the request", (upload.StoredName, order.Sheets)),
            (
                "the terminal",
                (
                    DownloadNames.GetStoredName(file.Text("filename")),
                    Layout.Read(file["options"]!).CountSheets(upload.Document)
                )
            )
        );
    }

    private Task WaitUntilAsync(string expectation, Func<bool> condition) =>
        WaitUntilAsync(expectation, () => Task.FromResult(condition()));

    private Task WaitUntilAsync(string expectation, Func<Task<bool>> condition) =>
        Poll.UntilAsync(
            async () =>
            {
                if (IsConnected)
                {
                    await ReadMessagesAsync();
                }

                return await condition();
            },
            () => $"{terminal} {expectation}",
            TimeSpan.FromMilliseconds(5),
            World.Cancellation
        );
}
