using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A step that asks a terminal to print.</summary>
internal abstract record RequestStep(Document Document, Terminal Terminal) : FileStep(Document)
{
    /// <summary>Returns the order that an upload would become at this terminal.</summary>
    protected Order Draft(ShopWorld world, Upload upload)
    {
        var layout = upload.Layout with { TwoSided = upload.Layout.TwoSided && world.GetDevice(Terminal).IsDuplex };
        return new(Job: null, upload.Name, Terminal, layout.CountSheets(upload.Document), world.Now);
    }

    /// <summary>Requires a request to be accepted exactly if its files exist and fit the allowances.</summary>
    /// <returns>The outcome. A request takes back the visitor's earlier one even if a limit then refuses it.</returns>
    protected static Outcome CheckAnswer(ShopWorld world, bool isAccepted, params List<Order> orders)
    {
        var uploads = orders.ConvertAll(order => world.Ledger.Get(order.Upload));
        var request = $"{string.Join(", ", orders)} was {(isAccepted ? "accepted" : "refused")}";
        var isValid =
            uploads.TrueForAll(world.IsLive) && orders.TrueForAll(order => order.Sheets <= ShopWorld.MaxSheets);
        var replaced = world.Ledger.Orders.FindAll(earlier =>
            isValid && earlier.HasNotBegun && orders.Exists(order => order.Upload == earlier.Upload)
        );
        world.Ledger.Cancel(replaced.Contains);
        var refusal = replaced.IsEmpty ? Outcome.Refused : Outcome.Failed;
        if (!isValid || (!world.AllowsGuests && uploads.Exists(upload => upload.IsGuest)))
        {
            Invariant.Holds("printing: a file that is gone, too long or not allowed is refused", !isAccepted, request);
            return refusal;
        }

        var over = uploads.FindAll(upload => world.Allowances.CountExcess(upload.Account, orders) > 0);
        Invariant.Holds("printing: only a release exceeds a limit", !isAccepted || over.Count == 0, request);
        Invariant.Holds("printing: a request within the limits is accepted", isAccepted || over.Count > 0, request);
        if (!isAccepted)
        {
            world.Expect(() =>
                Invariant.Holds(
                    "views: the help desk finds a file that was refused for its limit",
                    over.Exists(upload => !world.IsLive(upload) || world.Desk[upload.Name].Row["release"] is not null),
                    request
                )
            );
        }

        return isAccepted ? Outcome.Done : refusal;
    }
}

/// <summary>A visitor types a PIN at a terminal. The file may be gone.</summary>
[Step(StepAttribute.Basics, "TerminalsHub.Print", Weight = 60)]
internal sealed record TypePin(Document Document, Terminal Terminal) : RequestStep(Document, Terminal)
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.GetDevice(Terminal).IsConnected
        && world.FindUpload(Document) is not null
        && (world.HasFile(Document) || Document is Document.AdasLetter);

    protected override Task<Outcome> RunInAsync(ShopWorld world) =>
        Terminal is Terminal.Kiosk ? AskKioskAsync(world) : FetchAsync(world);

    private async Task<Outcome> AskKioskAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var order = Draft(world, upload);
        var job = await world.Kiosk.CallAsync("Print", upload.Pin);
        var isInProgress = world.Ledger.Orders.Exists(other =>
            other.Upload == upload.Name
            && other is { Terminal: Terminal.Kiosk, State: "queued" or "printing" or "stopped" }
        );
        if (isInProgress)
        {
            Invariant.Holds(ShopInvariants.PrintsOnce, job is null, $"{upload.Name} is queued again.");
            return Outcome.Refused;
        }

        var outcome = CheckAnswer(world, job is not null, order);
        if (job is not { } queued)
        {
            return outcome;
        }

        Invariant.Agree(
            "views: the kiosk says what a job takes",
            upload.Name,
            ("the options", order.Sheets),
            ("the kiosk", queued.GetProperty("sheets").GetInt32())
        );
        world.Ledger.Orders = world.Ledger.Orders.Add(order with { Job = queued.GetProperty("id").GetString() });
        return Outcome.Done;
    }

    private async Task<Outcome> FetchAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var order = Draft(world, upload);
        var reply = await world.Windows.FetchAsync(upload.Pin);
        var outcome = CheckAnswer(world, reply.IsSuccess, order);
        if (reply.IsSuccess)
        {
            await world.Windows.PrintAsync(reply.Json, order);
            world.Ledger.Orders = world.Ledger.Orders.Add(order with { State = "taken", IsDownloaded = true });
            world.Ledger.AddPrintout(upload.Name, Terminal, order.At, order.Sheets);
        }

        return outcome;
    }
}

/// <summary>A visitor prints with a terminal's QR code, or with a claim if the phone holds one.</summary>
/// <param name="WithAnother">Whether the job has a second file, which can be another person's.</param>
/// <param name="PowerFails">Whether the Windows terminal goes off before the job's last file.</param>
[Step(StepAttribute.Basics, "POST /print/qr", Weight = 60)]
internal sealed record ScanCode(Document Document, Terminal Terminal, bool WithAnother, bool PowerFails)
    : RequestStep(Document, Terminal)
{
    protected override bool IsPossibleIn(ShopWorld world)
    {
        var device = world.GetDevice(Terminal);
        var canFail = Terminal is Terminal.Windows && device.IsConnected;
        return world.HasFile(Document) && (device.IsConnected || device.Claim is not null) && (canFail || !PowerFails);
    }

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var device = world.GetDevice(Terminal);
        var others = world.Ledger.Uploads.Where(other =>
            WithAnother && other.Document != Document && world.IsLive(other)
        );
        List<Upload> uploads = [GetUpload(world), .. others.Take(1)];
        var orders = uploads.ConvertAll(upload => Draft(world, upload));
        var isEnded = device.IsRemoved || device.Claim?.Until <= world.Now;
        var body = new { qr_token = device.Claim?.Text ?? device.QrCode, files = uploads.Select(upload => upload.Pin) };
        var reply = await world.GetPhone(Document).PostAsync("/print/qr", body);
        if (isEnded)
        {
            Invariant.Holds("withdrawals: a claim ends with its time and its terminal", !reply.IsSuccess, $"{reply}");
            device.Claim = null;
            return Outcome.Refused;
        }

        var outcome = CheckAnswer(world, reply.IsSuccess, orders);
        if (reply.IsSuccess)
        {
            var job = (await world.Public.GetJsonAsync($"/api/print/files/{uploads[0].Pin}"))["job"]?.Text("id");
            Invariant.Holds("views: an accepted job is on the phone", job is not null, uploads[0].Name);
            world.Ledger.Orders = world.Ledger.Orders.AddRange(orders.Select(order => order with { Job = job }));
            var again = await world.GetPhone(Document).PostAsync("/print/qr", body);
            Invariant.Holds(ShopInvariants.PrintsOnce, !again.IsSuccess, "A QR code was accepted twice.");
            world.Windows.IsAboutToFail = PowerFails;
            device.Claim = null;
        }

        return outcome;
    }
}

/// <summary>A visitor scans a terminal's QR code before choosing a file.</summary>
[Step("terminals", "POST /api/print/claims")]
internal sealed record ClaimTerminal(Terminal Terminal) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.GetDevice(Terminal).IsConnected;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var device = world.GetDevice(Terminal);
        var claim = (await world.Public.PostAsync("/api/print/claims", new { qrToken = device.QrCode }))
            .Required()
            .Json;
        device.Claim = (claim.Text("claim"), world.Now.AddSeconds(claim.Number("expiresIn")));
        return Outcome.Done;
    }
}

/// <summary>A sender cancels the waiting jobs of a file, or the help desk cancels all of them.</summary>
[Step("cancelling", "DELETE /api/print/files/{pin}/job", "DELETE /api/print/desk/files/{fileId}/job", Weight = 40)]
internal sealed record CancelPrint(Document Document, bool ByStaff) : FileStep(Document)
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.HasFile(Document)
        && world.Ledger.Orders.Exists(order => order.Upload == GetUpload(world).Name && order.IsOpen);

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var ledger = world.Ledger;
        var reply = ByStaff
            ? await world.Staff.DeleteAsync($"{world.GetDeskPath(Document)}/job")
            : await world.GetPhone(Document).DeleteAsync($"/api/print/files/{upload.Pin}/job");
        var jobs = ledger.Orders.Where(order => order.Upload == upload.Name).Select(order => order.Job).ToHashSet();
        var begun = ledger.Orders.Where(order => !order.HasNotBegun).Select(order => order.Job).ToHashSet();
        ledger.Cancel(order => jobs.Contains(order.Job) && (ByStaff || !begun.Contains(order.Job)));
        var remains = ledger.Orders.Exists(order => jobs.Contains(order.Job) && order.IsOpen);
        world.CheckSeparately(() =>
            Invariant.Holds(
                "printing: a cancellation says whether a job remains",
                reply.IsSuccess != remains,
                $"{reply}"
            )
        );

        // The jobs that were still waiting are cancelled even if another one remains.
        return reply.IsSuccess ? Outcome.Done : Outcome.Failed;
    }
}
