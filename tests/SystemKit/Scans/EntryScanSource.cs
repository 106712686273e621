namespace Actors.SystemKit;

/// <summary>Makes up entry scans for a campaign without zones, as a client with a numeric cursor sends them.</summary>
internal sealed class EntryScanSource(TestCampaign campaign, Guid readerId) : IScanSource
{
    private const int OfflinePercent = 5;
    private const int OfflineBatchSize = 3;
    private const int MaxOfflineSeconds = 60;

    public SimulatedScan[] GetNextScans() =>
        Random.Shared.Next(100) < OfflinePercent
            ? [.. Enumerable.Range(0, OfflineBatchSize).Select(_ => CreateScan(isOnline: false))]
            : [CreateScan(isOnline: true)];

    public bool HasBacklog(Guid reader) => false;

    private SimulatedScan CreateScan(bool isOnline)
    {
        var age = TimeSpan.FromSeconds(isOnline ? 0 : Random.Shared.Next(MaxOfflineSeconds));
        var time = TimeProvider.System.GetUtcNow() - age;
        return new SimulatedScan(campaign.NextCertificate(), Guid.NewGuid(), readerId, time, isOnline);
    }
}
