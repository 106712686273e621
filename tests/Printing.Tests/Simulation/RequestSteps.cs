using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A step that asks a terminal to print.</summary>
internal abstract record RequestStep(Document Document, Terminal Terminal) : FileStep(Document)
{
    /// <summary>Returns the print that an upload would become at this terminal.</summary>
    protected Print Draft(ShopWorld world, Upload upload)
    {
        var layout = upload.Layout with { TwoSided = upload.Layout.TwoSided && world.GetDevice(Terminal).IsDuplex };
        return new(upload.Name, upload.Account, Terminal, layout, layout.CountSheets(upload.Document), world.Now);
    }

    /// <summary>Writes accepted prints in the ledger, each with the ID that its sender's phone shows.</summary>
    protected static async Task AddAsync(ShopWorld world, bool isJob, params List<Print> prints)
    {
        var ledger = world.Ledger;
        var job = isJob ? $"{ledger.Prints.Count}" : null;
        foreach (var print in prints)
        {
            var file = await world.Public.GetJsonAsync($"/api/print/files/{ledger.Get(print.Upload).Pin}");
            var added = file.Items("prints")
                .Select(shown => shown.Text("id"))
                .Except(ledger.Prints.Select(known => known.Id))
                .ToList();
            Invariant.Holds(ShopInvariants.PrintsOnce, added.Count == 1, $"{print}: {file}");
            ledger.Prints = ledger.Prints.Add(print with { Id = added[0], Job = job });
        }
    }

    /// <summary>Withdraws the waiting and paused prints of files that are asked for again.</summary>
    /// <returns>Whether there were any.</returns>
    protected static bool ReplaceEarlier(ShopWorld world, List<Upload> uploads, Print? except = null)
    {
        var earlier = world.Ledger.Prints.FindAll(print =>
            print.IsIdle && print != except && uploads.Exists(upload => upload.Name == print.Upload)
        );
        earlier.ForEach(print => world.Withdrawals.Replace(print.Id));
        return !earlier.IsEmpty;
    }

    /// <summary>Requires a request to be accepted exactly if its files exist and fit the allowances.</summary>
    /// <returns>The outcome. A request takes back the visitor's earlier one even if a limit then refuses it.</returns>
    protected static Outcome CheckAnswer(ShopWorld world, bool isAccepted, params List<Print> prints)
    {
        var uploads = prints.ConvertAll(print => world.Ledger.Get(print.Upload));
        var request = $"{string.Join(", ", prints)} was {(isAccepted ? "accepted" : "refused")}";
        var isValid =
            uploads.TrueForAll(world.IsLive) && prints.TrueForAll(print => print.Sheets <= ShopWorld.MaxSheets);
        var hasReplaced = isValid && ReplaceEarlier(world, uploads);
        var refusal = hasReplaced ? Outcome.Failed : Outcome.Refused;
        if (!isValid || uploads.Exists(upload => world.FindRefusal(upload) is not null))
        {
            Invariant.Holds("printing: a file that is gone, too long or not allowed is refused", !isAccepted, request);
            return refusal;
        }

        var over = uploads.FindAll(upload => world.Allowances.CountExcess(upload.Account, prints) > 0);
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
/// <param name="Stalls">Whether the Windows terminal looks up the PIN, and does not download the file.</param>
[Step(StepAttribute.Basics, "TerminalsHub.Print", Weight = 90)]
internal sealed record TypePin(Document Document, Terminal Terminal, bool Stalls) : RequestStep(Document, Terminal)
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.GetDevice(Terminal).IsConnected
        && world.FindUpload(Document) is not null
        && (world.HasFile(Document) || Document is Document.AdasLetter)
        && (Terminal is Terminal.Windows || !Stalls);

    protected override Task<Outcome> RunInAsync(ShopWorld world) =>
        world.GetDevice(Terminal) is KioskDevice page ? AskAsync(world, page) : LookUpAsync(world);

    private async Task<Outcome> AskAsync(ShopWorld world, KioskDevice page)
    {
        var upload = GetUpload(world);
        var print = Draft(world, upload);
        var job = await page.CallAsync("Print", upload.Pin);
        if (
            world.Ledger.Prints.Exists(other =>
                other.Upload == upload.Name && other.Terminal == Terminal && other.IsInProgress
            )
        )
        {
            Invariant.Holds(ShopInvariants.PrintsOnce, job is null, $"{upload.Name} is queued again.");
            return Outcome.Refused;
        }

        var outcome = CheckAnswer(world, job is not null, print);
        if (job is not { } queued)
        {
            return outcome;
        }

        Invariant.Agree(
            "views: the kiosk says what a job takes",
            upload.Name,
            ("the options", print.Sheets),
            ("the kiosk", queued.GetProperty("sheets").GetInt32())
        );
        await AddAsync(world, isJob: true, print);
        return Outcome.Done;
    }

    private async Task<Outcome> LookUpAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var print = Draft(world, upload);
        var reply = await world.Windows.LookUpAsync(upload.Pin);

        // All ranges of pages begin with the first, so two that take as many sheets are the same.
        var repeated = world.Ledger.Prints.Find(other =>
            other is { Job: null, IsOpen: true }
            && (other.Upload, other.Sheets) == (print.Upload, print.Sheets)
            && (other.Layout.Copies, other.Layout.TwoSided) == (print.Layout.Copies, print.Layout.TwoSided)
        );
        if (repeated is not null)
        {
            ReplaceEarlier(world, [upload], except: repeated);
        }
        else
        {
            var outcome = CheckAnswer(world, reply.IsSuccess, print);
            if (!reply.IsSuccess)
            {
                await CheckReasonAsync(world, upload);
                return outcome;
            }

            await AddAsync(world, isJob: false, print);
        }

        world.Windows.Lookup = (reply.Required().Json, (repeated ?? world.Ledger.Prints[^1]).Id);
        if (!Stalls)
        {
            await world.Windows.TryPrintLookupAsync();
        }

        return Outcome.Done;
    }

    /// <summary>The Windows terminal shows nothing of a refusal.</summary>
    private static async Task CheckReasonAsync(ShopWorld world, Upload upload)
    {
        if (world.IsLive(upload))
        {
            var file = await world.Public.GetJsonAsync($"/api/print/files/{upload.Pin}");
            var reason = world.FindRefusal(upload) ?? "over-limit";
            Invariant.Agree(
                "views: the phone says why the Windows terminal was refused",
                upload.Name,
                ("the ledger", reason),
                ("the phone", file.Items("uncountedPrints").FirstOrDefault()?.Text("reason"))
            );
        }
    }
}

/// <summary>The Windows terminal at last downloads the file of a PIN, which may no longer be wanted.</summary>
[Step(StepAttribute.Basics, Weight = 15)]
internal sealed record DownloadLate : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.Windows is { IsConnected: true, Lookup: not null };

    protected override async Task<Outcome> RunInAsync(ShopWorld world) =>
        await world.Windows.TryPrintLookupAsync() ? Outcome.Done : Outcome.Refused;
}

/// <summary>How many other files a job has. They can be other people's.</summary>
internal enum Company
{
    Alone,
    WithAnother,
    WithTwoOthers,
}

/// <summary>A visitor prints with a terminal's QR code, or with a claim if the phone holds one.</summary>
/// <param name="PowerFails">Whether the Windows terminal goes off before the job's last file.</param>
[Step(StepAttribute.Basics, "POST /print/qr", Weight = 80)]
internal sealed record ScanCode(Document Document, Terminal Terminal, Company Company, bool PowerFails)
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
        var others = world.Ledger.Uploads.Where(other => other.Document != Document && world.IsLive(other));
        List<Upload> uploads = [GetUpload(world), .. others.Take((int)Company)];
        var prints = uploads.ConvertAll(upload => Draft(world, upload));
        var isEnded = device.IsRemoved || device.Claim?.Until <= world.Now;
        var body = new { qr_token = device.Claim?.Text ?? device.QrCode, files = uploads.Select(upload => upload.Pin) };
        var reply = await world.GetPhone(Document).PostAsync("/print/qr", body);
        if (isEnded)
        {
            Invariant.Holds("withdrawals: a claim ends with its time and its terminal", !reply.IsSuccess, $"{reply}");
            device.Claim = null;
            return Outcome.Refused;
        }

        var outcome = CheckAnswer(world, reply.IsSuccess, prints);
        if (reply.IsSuccess)
        {
            await AddAsync(world, isJob: true, prints);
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
