namespace Actors.Silo.Tests.Storage;

public abstract class PrinterStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly PrintTicket s_ticket = new(PrintOptions.Default, Gray: true);

    private PrinterStore Printers => Storage.Service<PrinterStore>();

    [Fact]
    public async Task Add_BeyondTheLimit_IsRefusedAndDeletesNothing()
    {
        for (var number = 0; number < PrinterStore.MaxPrintersPerMember; number++)
        {
            Assert.True(await AddAsync($"p{number}"));
        }

        Storage.Clock.Advance(TimeSpan.FromDays(400));

        Assert.False(await AddAsync("one more"));
        Assert.NotNull(await Printers.FindAsync("p0", Cancel));
        Assert.True(await AddAsync("another member's", member: 8));
    }

    [Fact]
    public async Task Mail_AssignedToASecondPrinter_IsRemovedFromTheFirst()
    {
        await AddAsync("first");
        await AddAsync("second");

        await Printers.SetMailAsync("first", "ann@example.org", Cancel);
        await Printers.SetMailAsync("second", "ann@example.org", Cancel);

        Assert.Equal("second", (await Printers.FindByMailAsync("ann@example.org", Cancel))!.Id);
        Assert.Null((await Printers.FindAsync("first", Cancel))!.Mail);
    }

    [Fact]
    public async Task Job_IsDeduplicated_EndsOnce_AndIsScopedToItsPrinter()
    {
        var file = Guid.NewGuid();
        var job = await AddJobAsync("ann", file);

        Assert.Equal(job.Id, (await AddJobAsync("ann", file)).Id);
        Assert.True(await Printers.TryAdvanceJobAsync(job, PrinterJobState.Processing));
        Assert.True(await Printers.TryAdvanceJobAsync(job, PrinterJobState.Canceled));
        Assert.False(await Printers.TryAdvanceJobAsync(job, PrinterJobState.Completed));

        Assert.Null(await Printers.FindJobAsync("bob", job.Id, Cancel));
        var ended = Assert.Single(await Printers.ListJobsAsync("ann", Cancel));
        Assert.Equal(
            (PrinterJobState.Canceled, Storage.Clock.GetUtcNow(), true),
            (ended.State, ended.EndedAt, ended.Ticket.Gray)
        );
    }

    [Fact]
    public async Task Job_Abandoned_IsAborted_AndDeletedWithItsOrphanedPrinter()
    {
        await AddAsync("ann");
        var job = await AddJobAsync("ann", Guid.NewGuid());
        Storage.Clock.Advance(PrinterStore.JobTimeout);
        Assert.Equal(PrinterJobState.Aborted, (await Printers.FindJobAsync("ann", job.Id, Cancel))!.State);

        await Printers.PurgeAsync(Storage.Clock.GetUtcNow(), Cancel);

        Assert.Empty(await Printers.ListJobsAsync("ann", Cancel));
        Assert.Null(await Printers.FindAsync("ann", Cancel));
    }

    private Task<bool> AddAsync(string id, long member = 7) =>
        Printers.AddAsync(new(id, member, "MARTIN", "fr", Mail: null), Cancel);

    private Task<PrinterJob> AddJobAsync(string printer, Guid file) =>
        Printers.AddJobAsync(printer, file, "Essay", "ann", s_ticket, Cancel);
}
