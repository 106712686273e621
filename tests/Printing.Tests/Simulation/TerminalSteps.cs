using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>How far a terminal gets with a job.</summary>
internal enum Progress
{
    Done,

    /// <summary>It begins the job, or a jam is cleared, and no sheet is out yet.</summary>
    Begins,

    /// <summary>A browser hands over one batch instead.</summary>
    OneSheet,
    EndOfFile,
    JamsAfterOneSheet,
    NoPaper,
    GoesOfflineAfterOneSheet,
    DiesAfterOneSheet,
    FailsAtOnce,
    FailsAfterOneSheet,
    FailsAtLastSheet,
}

/// <summary>A terminal goes on with its job, also without a network, or begins the next one.</summary>
[Step(StepAttribute.Basics, "TerminalsHub.Acknowledge", "TerminalsHub.Progress", Weight = 300)]
internal sealed record WorkOnJob(Terminal Terminal, Progress Progress) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.GetDevice(Terminal) is KioskDevice { HasWork: true }
        && (Terminal is Terminal.Kiosk || Progress is not (Progress.JamsAfterOneSheet or Progress.NoPaper));

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var device = (KioskDevice)world.GetDevice(Terminal);
        if (!device.IsPrinting)
        {
            await device.BeginNextJobAsync();
        }

        await device.FeedAsync(
            Progress switch
            {
                Progress.Done => device.SheetsLeft.OfJob,
                Progress.EndOfFile => device.SheetsLeft.OfFile,
                Progress.FailsAtLastSheet => device.SheetsLeft.OfJob - 1,
                Progress.Begins or Progress.NoPaper or Progress.FailsAtOnce => 0,
                _ => 1,
            }
        );
        await (
            Progress switch
            {
                Progress.Done when device.SheetsLeft.OfJob == 0 => device.ReportAsync("done"),
                Progress.JamsAfterOneSheet => device.ReportAsync("stopped", "paper-jam"),
                Progress.NoPaper => device.ReportAsync("stopped", "paper-out"),
                Progress.GoesOfflineAfterOneSheet => device.UnplugAsync(losesPower: false),
                Progress.DiesAfterOneSheet => device.UnplugAsync(losesPower: true),
                >= Progress.FailsAtOnce => device.ReportAsync("failed", "aborted"),
                _ => Task.CompletedTask,
            }
        );

        // After a restart, a repeated report of progress is news.
        if (device.IsPrinting || !device.IsConnected)
        {
            world.RememberRequest(send: null);
        }

        return Outcome.Done;
    }
}

/// <summary>A terminal loses its network, or its power.</summary>
[Step("terminals", Weight = 20)]
internal sealed record Unplug(Terminal Terminal, bool LosesPower) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.GetDevice(Terminal).IsConnected;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        await world.GetDevice(Terminal).UnplugAsync(LosesPower);
        return Outcome.Done;
    }
}

/// <summary>A terminal is back.</summary>
[Step(StepAttribute.Basics, Weight = 40)]
internal sealed record PlugIn(Terminal Terminal) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.GetDevice(Terminal) is { IsOn: false, IsRemoved: false };

    protected override Task<Outcome> RunInAsync(ShopWorld world)
    {
        world.GetDevice(Terminal).IsOn = true;
        return Task.FromResult(Outcome.Done);
    }
}

/// <summary>The kiosk gets a printer that prints on both sides if the last one did not, and the reverse.</summary>
[Step("terminals", "TerminalsHub.Printer", Weight = 6)]
internal sealed record SwapPrinter : Step<ShopWorld>
{
    // A restore brings back the old printer's abilities, which only a connected kiosk corrects.
    protected override bool IsPossibleIn(ShopWorld world) => world.Kiosk.IsConnected && !world.Installation.HasBackup;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        world.Kiosk.IsDuplex = !world.Kiosk.IsDuplex;
        await world.Kiosk.ReportPrinterAsync();
        return Outcome.Done;
    }
}

/// <summary>Staff tell a terminal to reboot.</summary>
[Step("terminals", "POST /api/print/terminals/{terminalId}/commands", Weight = 6, IsIdempotent = false)]
internal sealed record Reboot(Terminal Terminal) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => !world.GetDevice(Terminal).IsRemoved;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        world.Ledger.Commands = world.Ledger.Commands.Add(Terminal);
        var reply = await world.Staff.PostAsync(
            $"/api/print/terminals/{world.GetDevice(Terminal).Id}/commands",
            new { command = "reboot" }
        );
        return reply.Required().Outcome;
    }
}

/// <summary>Staff remove a terminal.</summary>
[Step("terminals", "DELETE /api/print/terminals/{terminalId}", Weight = 5)]
internal sealed record RemoveTerminal(Terminal Terminal) : Step<ShopWorld>
{
    // The guide to backups says that cancelled jobs come back. No view would list those of a removed terminal.
    protected override bool IsPossibleIn(ShopWorld world) =>
        !world.Devices.Any(device => device.IsRemoved) && !world.HasBackedUpJobsAt(Terminal);

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var device = world.GetDevice(Terminal);
        device.IsRemoved = true;
        if (world.Door.PairedWith == Terminal)
        {
            world.Door.PairedWith = null;
        }

        world.Withdrawals.WithdrawJobs(print => print.Terminal == Terminal);
        (device as KioskDevice)?.DropJobs();
        return (await world.Staff.DeleteAsync($"/api/print/terminals/{device.Id}")).Required().Outcome;
    }
}
