using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A print terminal on a real socket.</summary>
internal abstract class Device(ShopWorld world, Terminal terminal)
{
    private static readonly TimeSpan s_renewalInterval = TimeSpan.FromSeconds(5);

    public Terminal Terminal => terminal;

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

    /// <summary>What the API has sent on the latest connection.</summary>
    protected TerminalTraffic.Connection Sent { get; private set; } = new();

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
        world.Withdrawals.ApplyStandingReasons();
        Sent = world.Traffic.Expect(Grain.GetGrainId());
        QrCode = "";
        await OpenAsync();
        IsConnected = true;
        await WaitUntilAsync("shows a QR code", () => QrCode.Length > 0 && Sent.Id != Guid.Empty);
        await GreetAsync();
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
        await WaitUntilAsync("is known to be gone", () => Sent.HasEnded);
        FallSilent();
    }

    public virtual Task UnplugAsync(bool losesPower)
    {
        IsOn = false;
        return DisconnectAsync();
    }

    /// <summary>Notes that no one can know what becomes of the prints that it has begun.</summary>
    public void FallSilent()
    {
        world.Ledger.Update(
            print => print.Terminal == terminal && print is { IsOpen: true, BeganAt: not null },
            print => print with { Stage = print.Told == print.Sheets ? Stage.Over : Stage.Silent }
        );
        world.Withdrawals.ApplyStandingReasons();
    }

    /// <summary>Drops all that it has got from the API, which no longer knows of it.</summary>
    public virtual void Forget() => Claim = null;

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
            await WaitUntilAsync("is disconnected once it is removed", () => Sent.HasEnded);
            await DisconnectAsync();
        }
        else if (IsConnected)
        {
            await WaitUntilAsync("is renewed", () => Sent.HasEnded || Sent.RenewedAt > world.Now - s_renewalInterval);
        }
    }

    /// <summary>Receives all that has been sent, and does what the device does without a person.</summary>
    public Task CatchUpAsync() => WaitUntilAsync("gets its jobs, commands and QR codes", () =>
        {
            var hasQrCode = QrCode.EndsWith(Sent.QrToken, StringComparison.Ordinal);
            var isServed = hasQrCode && HasReceived(Sent) && !world.Ledger.Commands.Contains(terminal);
            return isServed || !IsConnected || Sent.HasEnded;
        });

    protected abstract Task OpenAsync();

    /// <summary>Sends what it sends after each connection.</summary>
    protected virtual Task GreetAsync() => Task.CompletedTask;

    protected abstract Task CloseAsync();

    /// <summary>Handles the messages that have arrived.</summary>
    protected abstract Task ReadMessagesAsync();

    protected abstract bool HasReceived(TerminalTraffic.Connection sent);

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

    /// <summary>Checks that a file of a message is what its sender asked for.</summary>
    protected void CheckFile(JsonNode file, Print print)
    {
        var upload = world.Ledger.Get(print.Upload);
        Invariant.Agree(
            "printing: a terminal gets the file and the options that were asked for",
            upload.Name,
            ("the request", (upload.StoredName, print.Sheets)),
            (
                "the terminal",
                (
                    DownloadNames.GetStoredName(file.Text("filename")),
                    Layout.Read(file["options"]!).CountSheets(upload.Document)
                )
            )
        );
    }

    /// <summary>Downloads the file of a print, which works exactly if it is still wanted, and still exists.</summary>
    protected async Task<bool> TryDownloadAsync(string name, Print print)
    {
        var upload = world.Ledger.Get(print.Upload);
        var reply = await Http.GetAsync($"/print/static/{name}");
        Invariant.Holds(ShopInvariants.OneWish, !reply.IsSuccess || print.IsOpen, $"{print} was downloaded.");
        Invariant.Holds(
            "printing: a print that is wanted comes out",
            reply.IsSuccess || !print.IsOpen || !world.IsLive(upload),
            $"{print}: {reply}"
        );
        var uploaded = PdfBuilder.WithPageCount((int)upload.Document);
        Invariant.Holds(
            "printing: a terminal downloads what was uploaded",
            !reply.IsSuccess || reply.Body.SequenceEqual(uploaded),
            print.Upload
        );
        return reply.IsSuccess;
    }

    private Task WaitUntilAsync(string expectation, Func<bool> condition) =>
        Poll.UntilAsync(
            async () =>
            {
                if (IsConnected)
                {
                    await ReadMessagesAsync();
                }

                return condition();
            },
            () => $"{terminal} {expectation}",
            TimeSpan.FromMilliseconds(5),
            World.Cancellation
        );
}
