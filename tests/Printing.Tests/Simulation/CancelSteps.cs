using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A step about one print of a document, whose file may be gone.</summary>
internal abstract record PrintStep(Document Document, bool Oldest) : FileStep(Document)
{
    protected override bool IsPossibleIn(ShopWorld world) => FindPrint(world) is not null;

    /// <summary>Returns whether the step has a use for a print.</summary>
    protected abstract bool Suits(ShopWorld world, Print print);

    protected Print? FindPrint(ShopWorld world)
    {
        var prints = world.Ledger.Prints.Where(print =>
            world.Ledger.Get(print.Upload).Document == Document
            && !world.Erased.Contains(print.Account)
            && Suits(world, print)
        );
        return Oldest ? prints.FirstOrDefault() : prints.LastOrDefault();
    }
}

/// <summary>A sender or the help desk cancels one print.</summary>
[Step(
    StepAttribute.Basics,
    "DELETE /api/print/files/{pin}/prints/{printId}",
    "DELETE /api/print/desk/prints/{printId}",
    Weight = 35
)]
internal sealed record CancelPrint(Document Document, bool Oldest, bool ByStaff) : PrintStep(Document, Oldest)
{
    protected override bool Suits(ShopWorld world, Print print) =>
        print.IsOpen && (ByStaff || world.IsLive(world.Ledger.Get(print.Upload)));

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var print = FindPrint(world)!;
        var pin = world.Ledger.Get(print.Upload).Pin;
        var reply = ByStaff
            ? await world.Staff.DeleteAsync($"/api/print/desk/prints/{print.Id}")
            : await world.GetPhone(Document).DeleteAsync($"/api/print/files/{pin}/prints/{print.Id}");
        Invariant.Holds(
            "printing: only staff can cancel a print while it comes out",
            reply.IsSuccess == (ByStaff || print.IsIdle),
            $"{print}: {reply}"
        );
        if (reply.IsSuccess)
        {
            world.Withdrawals.Withdraw(print);
        }

        return reply.Outcome;
    }
}

/// <summary>A sender cancels a file's jobs that have not begun, or the help desk cancels all of them.</summary>
[Step("cancelling", "DELETE /api/print/files/{pin}/job", "DELETE /api/print/desk/files/{fileId}/job", Weight = 50)]
internal sealed record CancelJobs(Document Document, bool ByStaff) : FileStep(Document)
{
    protected override bool IsPossibleIn(ShopWorld world) => world.HasFile(Document) && HasOpenPrint(world);

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var reply = ByStaff
            ? await world.Staff.DeleteAsync($"{world.GetDeskPath(Document)}/job")
            : await world.GetPhone(Document).DeleteAsync($"/api/print/files/{upload.Pin}/job");
        world.Withdrawals.WithdrawJobs(print =>
            print.Upload == upload.Name && (ByStaff ? print.IsOpen : world.Withdrawals.IsInWaitingJob(print))
        );
        Invariant.Holds(
            "printing: a cancellation says whether a job remains",
            reply.IsSuccess != HasOpenPrint(world),
            $"{reply}"
        );

        // The jobs that were still waiting are cancelled even if another one remains.
        return reply.IsSuccess ? Outcome.Done : Outcome.Failed;
    }

    private bool HasOpenPrint(ShopWorld world) =>
        world.Ledger.Prints.Exists(print => print.Upload == GetUpload(world).Name && print.IsOpen);
}

/// <summary>Staff cancel the oldest open job on a terminal's page.</summary>
[Step("cancelling", "DELETE /api/print/terminals/{terminalId}/jobs/{jobId}", Weight = 20)]
internal sealed record CancelAtTerminal(Terminal Terminal) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => FindPrint(world) is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var print = FindPrint(world)!;
        var device = world.GetDevice(Terminal);
        var job = (await world.Get<PrintRecords>().FindAsync(Guid.Parse(print.Id), World.Cancellation))!.Job;
        world.Withdrawals.WithdrawJobs(print.Equals);
        return (await world.Staff.DeleteAsync($"/api/print/terminals/{device.Id}/jobs/{job}")).Required().Outcome;
    }

    private Print? FindPrint(ShopWorld world) =>
        world.Ledger.Prints.Find(print => print.Terminal == Terminal && print is { IsOpen: true, Job: not null });
}
