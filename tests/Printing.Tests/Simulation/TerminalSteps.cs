using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>How far the kiosk gets with a job.</summary>
internal enum Progress
{
    Done,
    Taken,
    Printing,
    Stopped,
    NoPaper,
    FailsAtOnce,
    FailsAfterOneSheet,
    FailsAtLastSheet,
}

/// <summary>The kiosk works on its oldest job. It asks first whether it may print it.</summary>
[Step(StepAttribute.Basics, "TerminalsHub.Acknowledge", "TerminalsHub.Progress", Weight = 110)]
internal sealed record WorkOnJob(Progress Progress) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.Kiosk is { IsConnected: true, Jobs.Count: > 0 };

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var job = world.Kiosk.Jobs[0];
        var id = job.Text("id");
        if (!world.Kiosk.Acknowledged.Contains(id) && !await AcknowledgeAsync(world, job))
        {
            world.Kiosk.Jobs.Remove(job);
            return Outcome.Failed;
        }

        if (Progress is Progress.Printing or Progress.Stopped or Progress.NoPaper)
        {
            var state = Progress is Progress.Printing ? "printing" : "stopped";
            await world.Kiosk.CallAsync(
                "Progress",
                new
                {
                    id,
                    state,
                    sheet = Progress is Progress.NoPaper ? 0 : 1,
                }
            );
            world.Ledger.SetState(id, state);
            world.Ledger.Orders = world.Ledger.Orders.ConvertAll(order =>
                order.Job == id ? order with { LacksPaper = Progress is Progress.NoPaper } : order
            );
        }
        else if (Progress is not Progress.Taken)
        {
            await FinishAsync(world, id);
            world.Kiosk.Jobs.Remove(job);
        }

        // After a restart, a repeated report of progress is news.
        if (world.Kiosk.Jobs.Contains(job))
        {
            world.RememberRequest(send: null);
        }

        return Outcome.Done;
    }

    private static async Task<bool> AcknowledgeAsync(ShopWorld world, JsonNode job)
    {
        var id = job.Text("id");
        var orders = world.Ledger.Orders.FindAll(order => order.Job == id);
        var isWanted = orders.TrueForAll(order => order.IsWaiting && world.IsLive(world.Ledger.Get(order.Upload)));
        var mayPrint = (await world.Kiosk.CallAsync("Acknowledge", id))?.GetBoolean();
        Invariant.Holds(
            "withdrawals: a kiosk may print a job unless it was cancelled, her wait is over or a file is gone",
            mayPrint == isWanted,
            $"{string.Join(", ", orders)}: {mayPrint}"
        );
        if (isWanted)
        {
            world.Kiosk.Acknowledged.Add(id);
            orders.ForEach(order => world.Ledger.Update(order, order with { State = "taken", TakenAt = world.Now }));
            await world.Kiosk.DownloadAsync(job);
        }

        return isWanted;
    }

    /// <remarks>The guide says that a job which staff have cancelled might still print. It is not charged.</remarks>
    private async Task FinishAsync(ShopWorld world, string id)
    {
        var orders = world.Ledger.Orders.FindAll(order => order.Job == id);
        var total = orders.Sum(order => order.Sheets);
        var printed = Progress switch
        {
            Progress.Done => total,
            Progress.FailsAtOnce => 0,
            Progress.FailsAfterOneSheet => Math.Min(1, total - 1),
            _ => total - 1,
        };
        object report =
            Progress is Progress.Done
                ? new { id, state = "done" }
                : new
                {
                    id,
                    state = "failed",
                    reason = "aborted",
                    printed,
                };
        await world.Kiosk.CallAsync("Progress", report);
        foreach (var order in orders.Where(order => order.IsOpen))
        {
            var sheets = Math.Min(printed, order.Sheets);
            printed -= sheets;
            world.Ledger.Update(
                order,
                order with
                {
                    State = sheets == order.Sheets ? "done" : "failed",
                    Printed = sheets,
                }
            );
            if (sheets > 0)
            {
                // She wants it counted for the day on which she printed, however late the kiosk says so.
                world.Ledger.AddPrintout(order.Upload, Terminal.Kiosk, order.TakenAt!.Value, sheets, order.Job);
            }
        }
    }
}

/// <summary>A terminal loses its network.</summary>
[Step("terminals", Weight = 15)]
internal sealed record Unplug(Terminal Terminal) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.GetDevice(Terminal).IsConnected;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        world.GetDevice(Terminal).IsOn = false;
        await world.GetDevice(Terminal).DisconnectAsync();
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

/// <summary>Staff cancel the oldest open job on a terminal's page.</summary>
[Step("cancelling", "DELETE /api/print/terminals/{terminalId}/jobs/{jobId}", Weight = 15)]
internal sealed record CancelAtTerminal(Terminal Terminal) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => FindJob(world) is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var job = FindJob(world)!;
        world.Ledger.SetState(job, "cancelled");
        return (await world.Staff.DeleteAsync($"/api/print/terminals/{world.GetDevice(Terminal).Id}/jobs/{job}"))
            .Required()
            .Outcome;
    }

    private string? FindJob(ShopWorld world) =>
        world.Ledger.Orders.Find(order => order.Terminal == Terminal && order.IsOpen)?.Job;
}

/// <summary>Staff remove a terminal.</summary>
[Step("terminals", "DELETE /api/print/terminals/{terminalId}", Weight = 5)]
internal sealed record RemoveTerminal(Terminal Terminal) : Step<ShopWorld>
{
    // The guide to backups says that cancelled jobs come back. No view would list those of a removed terminal.
    protected override bool IsPossibleIn(ShopWorld world) =>
        !world.Kiosk.IsRemoved && !world.Windows.IsRemoved && !world.HasBackedUpJobsAt(Terminal);

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var device = world.GetDevice(Terminal);
        device.IsRemoved = true;
        if (world.Door.PairedWith == Terminal)
        {
            world.Door.PairedWith = null;
        }

        world.Ledger.Cancel(order => order.Terminal == Terminal);
        return (await world.Staff.DeleteAsync($"/api/print/terminals/{device.Id}")).Required().Outcome;
    }
}
