namespace Actors.Api.Tallying.Doors;

/// <summary>Staff actions on many certificates: voiding scans, and checking everybody out.</summary>
/// <remarks>
/// Each action waits up to <see cref="s_maxWait"/>. If the returned status is not
/// <see cref="WorkStatus.Done"/>, the work continues in the background.
/// </remarks>
internal sealed class BulkScanService(
    IGrainFactory grains,
    ReaderService readers,
    StaffZones zones,
    PollCache cache,
    CampaignActions actions
)
{
    /// <summary>
    /// Most actions finish within this time, and it is well below the timeouts of clients and proxies.
    /// </summary>
    private static readonly TimeSpan s_maxWait = TimeSpan.FromSeconds(15);

    /// <summary>Undoes a reader's entries and exits, revokes its walk-ins, and dismisses its speed warning.</summary>
    /// <param name="readerId">The reader's public ID or its UUID.</param>
    /// <param name="since">The earliest scan time to void, or null for all scans.</param>
    /// <param name="endReader">Whether to expire the reader first.</param>
    public async Task<BulkScanProgress> VoidScansAsync(
        Caller caller,
        string slug,
        string readerId,
        DateTimeOffset? since,
        bool endReader
    )
    {
        var reader = await actions.RunAsync(
            caller,
            TallyAudit.VoidScans,
            slug,
            Needs.Write | Needs.Open,
            async _ =>
            {
                var id = await readers.GetUuidAsync(slug, readerId);
                if (endReader && await grains.GetReaderGrain(id).EndAsync() is null)
                {
                    throw new ProblemException(TallyProblems.CampaignClosed);
                }

                await GetVoidGrain(slug, id).StartAsync(BulkScanCommand.CreateVoid(slug, id, since));
                return id;
            },
            id => FormatAuditSubject(id, since, endReader)
        );
        await grains.GetReaderGrain(reader).DismissSpeedWarningAsync();
        return await WaitAsync(caller, GetVoidGrain(slug, reader));
    }

    /// <summary>Returns the progress of a reader's latest void.</summary>
    public async Task<BulkScanProgress> GetVoidProgressAsync(Caller caller, string slug, string readerId)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        return await GetProgressAsync(GetVoidGrain(slug, await readers.GetUuidAsync(slug, readerId)));
    }

    /// <summary>Undoes all entries and exits from before the event. See <see cref="EarlyEntry"/>.</summary>
    public async Task<BulkScanProgress> VoidEarlyScansAsync(Caller caller, string slug)
    {
        var grain = await actions.RunAsync(
            caller,
            TallyAudit.VoidEarlyScans,
            slug,
            Needs.Admin | Needs.Exists | Needs.Open,
            async _ =>
            {
                var rules = (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent();

                // No scan comes before an event without dates.
                var cutoff = EarlyEntry.GetCutoff(rules) ?? DateTimeOffset.UnixEpoch;
                var started = grains.GetEarlyVoidGrain(slug);
                await started.StartAsync(BulkScanCommand.CreateEarlyVoid(slug, cutoff));
                return started;
            }
        );
        return await WaitAsync(caller, grain);
    }

    /// <summary>Returns the progress of the latest <see cref="VoidEarlyScansAsync"/>.</summary>
    public async Task<BulkScanProgress> GetEarlyVoidProgressAsync(Caller caller, string slug)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Admin | Needs.Exists);
        return await GetProgressAsync(grains.GetEarlyVoidGrain(slug));
    }

    /// <summary>Records an exit for each attendee who is present, and clears those who are not checked out.</summary>
    /// <param name="zone">The ID of a zone, or null for all zones.</param>
    public async Task<BulkScanProgress> CheckOutEverybodyAsync(Caller caller, string slug, string? zone)
    {
        var about = TextRules.IsSlug(zone) ? $"{slug} zone {zone}" : slug;
        var grain = await actions.RunAsync(
            caller,
            TallyAudit.CheckOutEverybody,
            slug,
            Needs.Write | Needs.Exists | Needs.LateCheck,
            about,
            async access =>
            {
                await zones.EnsureExistsAsync(slug, zone);
                await access.RequireAsync(Needs.Open);
                var started = grains.GetCheckOutGrain(slug, zone);
                await started.StartAsync(BulkScanCommand.CreateCheckOut(slug, zone));
                return started;
            }
        );
        return await WaitAsync(caller, grain);
    }

    /// <summary>Returns the progress of the latest check-out of a zone, or of all zones.</summary>
    public async Task<BulkScanProgress> GetCheckOutProgressAsync(Caller caller, string slug, string? zone)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Exists);
        await zones.EnsureExistsAsync(slug, zone);
        return await GetProgressAsync(grains.GetCheckOutGrain(slug, zone));
    }

    private static AuditDetails FormatAuditSubject(Guid reader, DateTimeOffset? since, bool isEnded)
    {
        var subject =
            TallyAuditWords.Reader
            + " "
            + TallyAuditSubjects.Reader(ReaderRules.GetPublicId(reader))
            + " "
            + TallyAuditWords.Since(since);
        return isEnded ? subject + ", ended" : subject;
    }

    private static async Task<BulkScanProgress> GetProgressAsync(IBulkScanGrain grain) =>
        await grain.GetProgressAsync() ?? throw new ProblemException(TallyProblems.OperationUnknown);

    private IBulkScanGrain GetVoidGrain(string slug, Guid reader) =>
        grains.GetVoidGrain(slug, ReaderRules.GetPublicId(reader));

    private async Task<BulkScanProgress> WaitAsync(Caller caller, IBulkScanGrain grain)
    {
        await WorkPolling.WaitAsync(async () => (await GetProgressAsync(grain)).ToWorkProgress(), s_maxWait);
        cache.Invalidate(caller);
        return await GetProgressAsync(grain);
    }
}
