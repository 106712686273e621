namespace Actors.Tallying;

/// <summary>
/// Reads a campaign's scans, conflicts and certificates, and resolves conflicts. None of this needs the campaign
/// grain's state.
/// </summary>
internal sealed class CampaignRecords(
    ITallyLog tallyLog,
    ConflictStore conflicts,
    CertificateStore certificates,
    ShownAnswerStore answers,
    IGrainFactory grains,
    TimeProvider time
)
{
    public async Task<EventPage> ReadEventsAsync(string slug, long after, int limit)
    {
        // Callers such as the chaos tool take this list as proof of what is stored, so it must not come from a cache.
        var since = time.GetUtcNow() - TallyLog.RecentWindow;
        return await tallyLog.ReadSinceAsync(slug, after, limit, since, LogSource.Database);
    }

    public async Task<ConflictPage> ReadConflictsAsync(string slug, long after, int limit) =>
        await conflicts.ReadAsync(slug, after, limit, CancellationToken.None);

    public async Task<ConflictInfo?> ResolveConflictAsync(string slug, Guid eventId)
    {
        var conflict = await conflicts.FindAsync(slug, eventId, CancellationToken.None);
        if (conflict is not { ResolvedAt: null })
        {
            return conflict;
        }

        // There is no need to notify the readers. Their silos poll the scan log and will find the resolution there.
        var now = TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());
        var resolution = Scan.CreateForStaff(Guid.NewGuid(), slug, TallyEventType.Resolve, now);
        var response = await grains
            .GetCertificateGrain(conflict.CertificateId)
            .ScanAsync(resolution with { RelatedEventId = eventId });
        return response is null ? null : conflict with { ResolvedAt = now };
    }

    public async Task<ReaderCertificatePage> ReadChangesAsync(string slug, long after, int limit, ShownDetails details)
    {
        var page = await certificates.ReadChangesAsync(slug, after, limit, details, CancellationToken.None);
        return page with
        {
            Certificates = await answers.AddToAsync(slug, page.Certificates, details, CancellationToken.None),
        };
    }

    public Task<ImmutableArray<Guid>> FindByCodeAsync(string slug, string code) =>
        certificates.FindByCodeAsync(slug, code, CancellationToken.None);
}
