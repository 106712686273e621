namespace Actors.Tallying.Privacy;

/// <summary>Anonymises or deletes a campaign, a few seconds at a time.</summary>
/// <remarks>
/// The campaign is closed first, so nothing is added while its rows are erased. No certificate grain is called: one that
/// is still active reloads its certificate before each call. A deletion needs no stored progress, because its rows
/// disappear.
/// </remarks>
internal sealed class CampaignEraser(
    IGrainFactory grains,
    CampaignErasureStore store,
    CampaignStore campaigns,
    AttendanceIndex index,
    AttendancePreserver preserver,
    DataGenerations generations,
    TimeProvider time
)
{
    private const int MaxConcurrentCalls = 8;
    private static readonly TimeSpan s_maxDuration = TimeSpan.FromSeconds(5);

    /// <returns>True if the erasure is complete, or false if this method must be called again.</returns>
    public async Task<bool> EraseAsync(string campaign, CampaignErasure requested, CancellationToken cancellationToken)
    {
        var grain = grains.GetCampaignGrain(campaign);
        var run = new Run(campaign, await grain.CloseAsync(requested), time.GetTimestamp());
        await grains.GetShopGrain(campaign).ClearAsync();
        await ClearBulkScansAsync(campaign);
        await EraseKnownReadersAsync(run, cancellationToken);
        if (run.IsDeletion)
        {
            await store.StopIndexingAsync(campaign, cancellationToken);
        }
        else if (!await preserver.TryPrepareAnonymisationAsync(campaign, cancellationToken))
        {
            return false;
        }

        // The log comes before the certificates, because the attendee list copies a changed certificate's scans.
        var areRowsErased =
            await RepeatAsync(run, () => store.DeleteMailsAsync(campaign, cancellationToken))
            && await RepeatAsync(run, () => store.DeleteSignUpMailsAsync(campaign, cancellationToken))
            && await RepeatAsync(run, () => store.DeletePassRemindersAsync(campaign, cancellationToken))
            && await EraseLogAndCertificatesAsync(run, cancellationToken)
            && await RepeatAsync(run, () => store.EraseOtherRowsAsync(campaign, run.Erasure, cancellationToken));
        if (!areRowsErased)
        {
            return false;
        }

        if (!run.IsDeletion)
        {
            if (!await index.TryCatchUpAsync(campaign, cancellationToken))
            {
                return false;
            }

            await generations.AdvanceAsync(campaign, cancellationToken);
        }

        // A reader may have been created just as the campaign was closed.
        await EraseKnownReadersAsync(run, cancellationToken);
        return await grain.CompleteErasureAsync(run.Erasure);
    }

    private async Task<bool> EraseLogAndCertificatesAsync(Run run, CancellationToken cancellationToken)
    {
        if (!run.IsDeletion)
        {
            run.Progress = await store.GetProgressAsync(run.Campaign, cancellationToken);
        }

        var isDone =
            await RepeatAsync(run, () => EraseLogBatchAsync(run, cancellationToken))
            && await RepeatAsync(run, () => EraseCertificateBatchAsync(run, cancellationToken));
        if (!run.IsDeletion)
        {
            await store.SaveProgressAsync(run.Campaign, run.Progress, cancellationToken);
        }

        return isDone;
    }

    /// <summary>Erases batches until there are none or the time is up. A call always erases at least one.</summary>
    /// <param name="eraseBatch">Returns false if there was nothing left to erase.</param>
    /// <returns>False if the time is up.</returns>
    private async Task<bool> RepeatAsync(Run run, Func<Task<bool>> eraseBatch)
    {
        while (await eraseBatch())
        {
            if (time.GetElapsedTime(run.StartedAt) > s_maxDuration)
            {
                return false;
            }
        }

        return true;
    }

    private async Task<bool> EraseLogBatchAsync(Run run, CancellationToken cancellationToken)
    {
        var rows = await store.ReadLogAsync(run.Campaign, run.Progress.Position, cancellationToken);
        if (rows is not [.., var last])
        {
            return false;
        }

        // A reader whose row in the reader list could not be written is known only from its scans.
        await EraseReadersAsync(run, rows.Select(row => row.Reader), cancellationToken);
        if (run.IsDeletion)
        {
            await store.DeleteLogAsync(run.Campaign, run.Progress.Position, last.Id, cancellationToken);
        }
        else
        {
            await store.AnonymiseLogAsync(rows, cancellationToken);
        }

        run.Progress = run.Progress with { Position = last.Id };
        return true;
    }

    private async Task<bool> EraseCertificateBatchAsync(Run run, CancellationToken cancellationToken)
    {
        var last = run.IsDeletion
            ? await store.DeleteCertificatesAsync(run.Campaign, run.Progress.Change, cancellationToken)
            : await store.AnonymiseCertificatesAsync(run.Campaign, run.Progress.Change, cancellationToken);
        run.Progress = run.Progress with { Change = last ?? run.Progress.Change };
        return last is not null;
    }

    private async Task ClearBulkScansAsync(string campaign)
    {
        await grains.GetEarlyVoidGrain(campaign).ClearAsync();
        await grains.GetCheckOutGrain(campaign, zone: null).ClearAsync();
        foreach (var zone in (await grains.GetEntryRulesGrain(campaign).GetAsync()).GetCurrent().Zones)
        {
            await grains.GetCheckOutGrain(campaign, zone.Id).ClearAsync();
        }
    }

    private async Task EraseKnownReadersAsync(Run run, CancellationToken cancellationToken)
    {
        var listed = await campaigns.ListReadersAsync(run.Campaign, cancellationToken);
        var contacts = await campaigns.ListContactsAsync(run.Campaign, cancellationToken);
        var readers = listed.Select(reader => reader.Id).Concat(contacts.Select(contact => contact.Reader));
        await EraseReadersAsync(run, readers, cancellationToken);
    }

    private async Task EraseReadersAsync(Run run, IEnumerable<Guid> readers, CancellationToken cancellationToken)
    {
        var remaining = readers.Where(reader => reader != Guid.Empty && run.Readers.Add(reader)).ToList();
        await FanOut.RunAndCountAsync(remaining, MaxConcurrentCalls, EraseReaderAsync, cancellationToken);

        async Task<bool> EraseReaderAsync(Guid reader)
        {
            await grains.GetVoidGrain(run.Campaign, ReaderRules.GetPublicId(reader)).ClearAsync();
            await grains.GetReaderGrain(reader).EraseAsync(run.Campaign, run.Erasure);
            if (run.IsDeletion)
            {
                await store.DeleteReaderAsync(run.Campaign, reader, cancellationToken);
            }

            return true;
        }
    }

    /// <summary>The state of one call of <see cref="EraseAsync"/>.</summary>
    private sealed record Run(string Campaign, CampaignErasure Erasure, long StartedAt)
    {
        public bool IsDeletion => Erasure == CampaignErasure.Deletion;

        /// <summary>The readers that this call has erased.</summary>
        public HashSet<Guid> Readers { get; } = [];

        public AttendanceCursor Progress { get; set; } = new(Change: 0, Position: 0);
    }
}
