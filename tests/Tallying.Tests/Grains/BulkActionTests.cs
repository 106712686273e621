namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests bulk actions and undos that are interrupted. API and console tests cover their rules.</summary>
public sealed class BulkActionTests(SharedCluster shared) : IClassFixture<SharedCluster>, IAsyncLifetime
{
    private TallyWorld _world = null!;
    private Guid _bad;
    private Guid[] _tickets = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Slug => _world.Slug;

    private BulkActionStore Store => _world.Cluster.Services.GetRequiredService<BulkActionStore>();

    private ImportJournalStore Journal => _world.Cluster.Services.GetRequiredService<ImportJournalStore>();

    private Tickets Tickets => _world.Cluster.Services.GetRequiredService<Tickets>();

    public async ValueTask InitializeAsync()
    {
        _world = await shared.CreateWorldAsync();
        _bad = Guid.NewGuid();
        _tickets = [_bad, Guid.NewGuid(), Guid.NewGuid()];
        foreach (var id in _tickets)
        {
            await Tickets.IssueAsync(Slug, new NewTicket(id, new(Name: "Ada", Origin: EditOrigin.Import)));
        }
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Theory]
    [InlineData(BulkActionKind.CheckIn)]
    [InlineData(BulkActionKind.Block)]
    [InlineData(BulkActionKind.Revoke)]
    [InlineData(BulkActionKind.Delete)]
    [InlineData(BulkActionKind.UndoImport)]
    public async Task Action_OneTicketTimesOutAndTheSiloCrashes_ChangesTheOthersAndFinishesByItself(BulkActionKind kind)
    {
        var action = await StartAndStallAsync(kind);
        Assert.Equal(2, await CountChangedAsync(kind));

        await _world.Cluster.RestartAsync(graceful: false);
        shared.BrokenTickets.Repair(_bad);
        var items = await AdvanceToEndAsync(action);

        Assert.Equal(3, await CountChangedAsync(kind));
        Assert.Equal(3, items.Count(item => item.Outcome is BulkOutcome.Done));
        var reminders = _world.Cluster.Services.GetRequiredService<IReminderTable>();
        await Poll.UntilAsync(
            async () => (await reminders.ReadRows(GetGrain(action).GetGrainId())).Reminders.Count == 0,
            Cancellation
        );
        Assert.False(await _world.Cluster.HasStoredStateAsync(GetGrain(action), "bulk-action-intent"));
    }

    [Fact]
    public async Task CheckIn_RepeatedBecauseItsResultsWereLost_RecordsEachEntryOnce()
    {
        var action = await StartAndStallAsync(BulkActionKind.CheckIn);
        var batch = (await Store.FindPendingBatchAsync(action.Id, after: 0, Cancellation))!;
        var unsaved = Array.ConvertAll(batch.Items, item => new BulkItem(item.Certificate));
        await Store.SaveBatchAsync(action.Id, batch with { Items = unsaved }, Cancellation);

        shared.BrokenTickets.Repair(_bad);
        var items = await AdvanceToEndAsync(action);

        Assert.Equal(3, (await _world.ReadScanLogAsync()).Count);
        Assert.Equal(3, items.Count(item => item.Outcome is BulkOutcome.Done));
    }

    [Theory]
    [InlineData(BulkActionKind.Block)]
    [InlineData(BulkActionKind.Revoke)]
    [InlineData(BulkActionKind.Delete)]
    [InlineData(BulkActionKind.UndoImport)]
    public async Task Action_WhoseUnansweredCallTookEffect_CountsTheTicketAsChanged(BulkActionKind kind)
    {
        var action = await StartAndStallAsync(kind);
        shared.BrokenTickets.Repair(_bad);
        Task effect = kind switch
        {
            BulkActionKind.Block => Tickets.ChangeAsync(Slug, _bad, new(Blocked: true)),
            BulkActionKind.Revoke => Tickets.RevokeAsync(Slug, _bad),
            _ => Tickets.DeleteAsync(Slug, _bad, onlyIfUntouched: false),
        };
        await effect;

        var items = await AdvanceToEndAsync(action);

        Assert.Equal(BulkOutcome.Done, items[0].Outcome);
        Assert.Equal(items[1].Undo, items[0].Undo);
    }

    [Fact]
    public async Task CheckIn_ResumedAfterTheAttendeeCameAndLeft_DoesNotCheckThemInAgain()
    {
        var action = await StartAndStallAsync(BulkActionKind.CheckIn);
        shared.BrokenTickets.Repair(_bad);
        foreach (var type in (TallyEventType[])[TallyEventType.Seen, TallyEventType.Exit])
        {
            _world.AdvanceSeconds(1);
            var scan = Scan.CreateForStaff(Guid.NewGuid(), Slug, type, _world.Now) with { Answer = ScanAnswer.Ask };
            await _world.GetCertificateGrain(_bad).ScanAsync(scan);
        }

        var items = await AdvanceToEndAsync(action);

        Assert.Equal(new(_bad, BulkOutcome.Unchanged), items[0]);
    }

    [Fact]
    public async Task Block_ResumedAfterStaffUnblockedTheTicket_RefusesIt()
    {
        var action = await StartAndStallAsync(BulkActionKind.Block);
        shared.BrokenTickets.Repair(_bad);
        await Tickets.ChangeAsync(Slug, _bad, new(Blocked: true));
        await Tickets.ChangeAsync(Slug, _bad, new(Blocked: false));

        var items = await AdvanceToEndAsync(action);

        Assert.Equal(BulkItem.RefuseEdited(_bad), items[0]);
        Assert.Equal(2, await CountChangedAsync(BulkActionKind.Block));
    }

    [Fact]
    public async Task Revoke_ReplacementIsPendingButHasNotStarted_RevokesTheReplacementToo()
    {
        var replacing = _world.Cluster.Grains.GetTicketReplacementGrain(_bad);
        var tables = _world.Cluster.Services.GetRequiredService<Tables>();
        await tables.WriteAsync(
            $"""
            CREATE TRIGGER interrupt BEFORE UPDATE OF is_replacement_started ON tally_certificate
            WHEN NEW.campaign = '{Slug}' BEGIN SELECT RAISE(ABORT, 'Interrupted.'); END
            """,
            parameters: null,
            Cancellation
        );
        await Assert.ThrowsAnyAsync<Exception>(() => Tickets.ReplaceAsync(Slug, _bad));
        await tables.WriteAsync("DROP TRIGGER interrupt", parameters: null, Cancellation);
        Assert.True(await _world.Cluster.HasStoredStateAsync(replacing, "attendee-intent"));

        var action = await AddAsync(BulkActionKind.Revoke);
        await GetGrain(action).StartAsync();
        await WaitForAsync(action, WorkStatus.Done);

        var current = (await Tickets.FindCurrentAsync(Slug, _bad, Cancellation))!.Current;
        Assert.NotEqual(_bad, current.Id);
        Assert.True(current.Revoked);
        Assert.Equal(3, await CountChangedAsync(BulkActionKind.Revoke));
    }

    [Fact]
    public async Task Revoke_ResumedAfterAReplacement_RevokesTheReplacement()
    {
        var action = await StartAndStallAsync(BulkActionKind.Revoke);
        shared.BrokenTickets.Repair(_bad);
        var replacement = await Tickets.ReplaceAsync(Slug, _bad);

        var items = await AdvanceToEndAsync(action);

        Assert.Equal(BulkOutcome.Done, items[0].Outcome);
        Assert.True((await _world.GetCertificateGrain(replacement!.Value).GetAsync())!.Revoked);
    }

    [Theory]
    [InlineData(BulkActionKind.Revoke)]
    [InlineData(BulkActionKind.Delete)]
    public async Task Withdrawal_ResumedAfterATransfer_RefusesTheTicket(BulkActionKind kind)
    {
        var action = await StartAndStallAsync(kind);
        shared.BrokenTickets.Repair(_bad);
        var transfer = await Tickets.TransferAsync(Slug, _bad, new(Name: "Bo Kern"));

        var items = await AdvanceToEndAsync(action);

        Assert.Equal(BulkItem.RefuseEdited(_bad), items[0]);
        Assert.False((await _world.GetCertificateGrain(transfer.Certificate!.Id).GetAsync())!.Revoked);
    }

    [Fact]
    public async Task Undo_WithACorruptTicket_RemovesTheOthersAndStaysUnfinished()
    {
        shared.BrokenTickets.Corrupt(_bad);
        var action = await AddAsync(BulkActionKind.UndoImport);
        await GetGrain(action).StartAsync();
        await WaitForAsync(action, WorkStatus.Done);

        Assert.Equal(new(_bad, BulkOutcome.Failed), (await Store.ListItemsAsync(action.Id, Cancellation))[0]);
        Assert.Equal(2, await CountChangedAsync(BulkActionKind.UndoImport));
        Assert.Equal(ImportState.Undoing, (await Journal.FindAsync(Slug, Cancellation))!.State);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Undo_OfAnImportThatChangedTheBarcodeSetting_PutsItBackOnlyIfTheCallerMay(bool mayRestore)
    {
        await _world.CampaignGrain.ConfigureAsync(
            new(Gates: null, ReadableMetadata: null, OfflineRoster: null, OfflineGuessableBarcodes: true)
        );
        var import = new ImportToUndo(Guid.NewGuid(), AddedTypes: [], mayRestore);
        await Journal.StartAsync(Slug, import.Id, new([], WasCheckedOffline: false), "file", Cancellation);
        var action = await Store.AddAsync(
            Slug,
            new(BulkActionKind.UndoImport, Import: import),
            items: [],
            Cancellation
        );

        await GetGrain(action).StartAsync();
        await WaitForAsync(action, WorkStatus.Done);

        Assert.Equal(!mayRestore, (await _world.CampaignGrain.GetAsync())!.Doors?.OfflineGuessableBarcodes is true);
    }

    [Fact]
    public async Task Undo_ResumedAfterAnotherImport_LeavesTheRemainingTickets()
    {
        var action = await StartAndStallAsync(BulkActionKind.UndoImport);
        await Journal.StartAsync(Slug, Guid.NewGuid(), new([]), "other file", Cancellation);

        shared.BrokenTickets.Repair(_bad);
        await AdvanceToEndAsync(action);

        Assert.Equal(2, await CountChangedAsync(BulkActionKind.UndoImport));
    }

    [Fact]
    public async Task Action_WhoseTicketNeverAnswers_GivesUpOnIt()
    {
        var items = await AdvanceToEndAsync(await StartAndStallAsync(BulkActionKind.Revoke));

        Assert.Equal(new(_bad, BulkOutcome.Failed), Assert.Single(items, item => !item.IsSettled()));
    }

    [Fact]
    public async Task Retention_DeletesAnActionThatWasNeverStarted_ButNotOneThatIsRunning()
    {
        var abandoned = await AddAsync(BulkActionKind.Revoke);
        var running = await AddAsync(BulkActionKind.Revoke);
        shared.BrokenTickets.TimeOut(_bad);
        await GetGrain(running).StartAsync();
        await _world.Cluster.StopAsync(graceful: false);
        _world.Advance(TimeSpan.FromDays(8));
        await _world.Cluster.StartAgainAsync();

        await _world.Cluster.Services.GetRequiredService<BulkActionRetention>().ApplyAsync(Cancellation);

        Assert.Equal(running, Assert.Single(await Store.ListAsync(Slug, Cancellation)));
        Assert.Empty(await Store.ListItemsAsync(abandoned.Id, Cancellation));
    }

    private IBulkActionGrain GetGrain(BulkAction action) => _world.Cluster.Grains.GetBulkActionGrain(Slug, action.Id);

    /// <summary>Unknown UUIDs fill the batch of the bad ticket, so that the last ticket is in the next one.</summary>
    private async Task<BulkAction> AddAsync(BulkActionKind kind)
    {
        var import = new ImportToUndo(Guid.NewGuid(), AddedTypes: [], RestoresBarcodeSetting: null);
        await Journal.StartAsync(Slug, import.Id, new([]), "file", Cancellation);
        await Journal.SetStateAsync(import.Id, ImportState.Undoing, Cancellation);
        var unknown = Enumerable.Range(0, BulkWriteSize.Small).Select(_ => Guid.NewGuid());
        Guid[] ids = [_bad, _tickets[1], .. unknown, _tickets[2]];
        var command = new BulkCommand(kind, Import: kind is BulkActionKind.UndoImport ? import : null);
        long? revision = kind is BulkActionKind.Block ? 1 : null;
        return await Store.AddAsync(
            Slug,
            command,
            ids.Select(id => new BulkItem(id) { WasAdded = true, Revision = revision }),
            Cancellation
        );
    }

    private async Task<BulkAction> StartAndStallAsync(BulkActionKind kind)
    {
        const int Total = BulkWriteSize.Small + 3;
        shared.BrokenTickets.TimeOut(_bad);
        var action = await AddAsync(kind);
        await GetGrain(action).StartAsync();
        await WaitForAsync(action, WorkStatus.Retrying);
        Assert.Equal(new(WorkStatus.Retrying, Total - 1, Total, Failed: 1), await GetGrain(action).GetProgressAsync());
        return action;
    }

    private Task WaitForAsync(BulkAction action, WorkStatus status) =>
        Poll.UntilAsync(async () => (await GetGrain(action).GetProgressAsync()).Status == status, Cancellation);

    /// <summary>It does not call the grain, so only the reminder can resume the action.</summary>
    private async Task<List<BulkItem>> AdvanceToEndAsync(BulkAction action)
    {
        await _world.Cluster.AdvanceUntilAsync(
            async () => await Store.FindAsync(action.Id, Cancellation) is { IsFinished: true },
            TimeSpan.FromSeconds(10),
            Cancellation
        );
        return await Store.ListItemsAsync(action.Id, Cancellation);
    }

    private async Task<int> CountChangedAsync(BulkActionKind kind)
    {
        var usages = _world.Cluster.Services.GetRequiredService<TicketUsageStore>();
        return (await usages.ReadAsync(Slug, _tickets, Cancellation)).Values.Count(usage =>
            kind switch
            {
                BulkActionKind.CheckIn => usage.Passages == 1,
                BulkActionKind.Block => usage.Ticket.Blocked,
                BulkActionKind.Revoke => usage.Ticket is { Revoked: true, Deleted: false },
                _ => usage.Ticket.Deleted,
            }
        );
    }
}
