using Actors.Api.Operations;

namespace Actors.Api.Tallying.Reports;

/// <summary>Lists the awaited scanners of all campaigns that can still receive scans.</summary>
internal sealed class UnsyncedScanners(CampaignStore campaigns, AwaitedScannerService scanners) : IUnsyncedScanners
{
    public async Task<IReadOnlyList<UnsyncedScanner>> ListAsync(Caller caller, CancellationToken cancellationToken)
    {
        var unsynced = new List<UnsyncedScanner>();
        var all = await campaigns.ListAsync(cancellationToken);
        foreach (var campaign in all.Where(campaign => campaign.Stage is CampaignStage.Open))
        {
            var awaited = await scanners.ListAsync(caller, campaign.Slug, cancellationToken);
            unsynced.AddRange(awaited.Select(scanner => new UnsyncedScanner(campaign.Name, scanner.Name)));
        }

        return unsynced;
    }
}
