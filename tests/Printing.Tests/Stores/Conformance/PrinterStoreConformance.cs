namespace Actors.Printing.Tests.Stores;

public abstract class PrinterStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DocumentSettings s_printSettings = new(PrintOptions.Default, Gray: true);

    private PrinterStore Printers => Storage.GetService<PrinterStore>();

    [Fact]
    public async Task Add_BeyondTheLimit_IsRefusedAndDeletesNothing()
    {
        for (var number = 0; number < PrinterStore.MaxPrintersPerMember; number++)
        {
            Assert.True(await AddPrinterAsync($"p{number}"));
        }

        Storage.Clock.Advance(TimeSpan.FromDays(400));

        Assert.False(await AddPrinterAsync("one more"));
        Assert.NotNull(await Printers.FindAsync("p0", Cancellation));
        Assert.True(await AddPrinterAsync("another member's", member: 8));
    }

    [Fact]
    public async Task EmailAddress_AssignedToASecondPrinter_IsRemovedFromTheFirst()
    {
        await AddPrinterAsync("first");
        await AddPrinterAsync("second");

        await Printers.SetEmailAddressAsync("first", "ann@example.org", Cancellation);
        await Printers.SetEmailAddressAsync("second", "ann@example.org", Cancellation);

        Assert.Equal("second", (await Printers.FindByEmailAddressAsync("ann@example.org", Cancellation))!.Id);
        Assert.Null((await Printers.FindAsync("first", Cancellation))!.Mail);
    }

    [Fact]
    public async Task Job_IsAddedOncePerFile_KeepsItsFinalState_AndIsHiddenFromOtherPrinters()
    {
        var file = Guid.NewGuid();
        var job = await AddJobAsync("ann", file);

        Assert.Equal(job.Id, (await AddJobAsync("ann", file)).Id);
        Assert.True(await Printers.TryAdvanceJobAsync(job, PrinterJobState.Processing));
        Assert.True(await Printers.TryAdvanceJobAsync(job, PrinterJobState.Canceled));
        Assert.False(await Printers.TryAdvanceJobAsync(job, PrinterJobState.Completed));

        Assert.Null(await Printers.FindJobAsync("bob", job.Id, Cancellation));
        var ended = Assert.Single(await Printers.ListJobsAsync("ann", Cancellation));
        Assert.Equal(
            (PrinterJobState.Canceled, Storage.Clock.GetUtcNow(), true),
            (ended.State, ended.EndedAt, ended.Settings.Gray)
        );
    }

    [Fact]
    public async Task Job_AfterItsTimeout_IsAborted_AndPurgedLater()
    {
        await AddPrinterAsync("ann");
        var job = await AddJobAsync("ann", Guid.NewGuid());
        Storage.Clock.Advance(PrinterStore.JobTimeout);
        Assert.Equal(PrinterJobState.Aborted, (await Printers.FindJobAsync("ann", job.Id, Cancellation))!.State);

        await Printers.DeleteOldJobsAsync(Storage.Clock.GetUtcNow(), Cancellation);

        Assert.Empty(await Printers.ListJobsAsync("ann", Cancellation));
        Assert.Single(await Printers.ListUnusedAsync(Storage.Clock.GetUtcNow(), after: "", Cancellation));
        Assert.Empty(await Printers.ListUnusedAsync(job.CreatedAt, after: "", Cancellation));
    }

    private Task<bool> AddPrinterAsync(string id, long member = 7) =>
        Printers.AddAsync(new(id, member, "MARTIN", "fr", Mail: null), Cancellation);

    private Task<PrinterJob> AddJobAsync(string printer, Guid file) =>
        Printers.AddJobAsync(printer, file, "Essay", "ann", s_printSettings, Cancellation);
}
