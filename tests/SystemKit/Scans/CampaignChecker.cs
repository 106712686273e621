namespace Actors.SystemKit;

/// <summary>Runs every check of a fault test, after all its scans have been acknowledged.</summary>
internal static class CampaignChecker
{
    /// <summary>How long the statistics and the list of conflicts may take to catch up with the scan log.</summary>
    private static readonly TimeSpan s_catchUpTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Checks the responses and the scan log. If they are correct and the campaign has zones, also checks its
    /// statistics and its list of conflicts.
    /// </summary>
    /// <param name="log">Every scan in the order of the log, read after the load stopped.</param>
    /// <exception cref="IOException">The API rejected a request or is unreachable.</exception>
    public static async Task<ImmutableArray<Violation>> FindViolationsAsync(
        TestCampaign campaign,
        IReadOnlyList<Uri> servers,
        ScanHistory history,
        IReadOnlyCollection<StoredScan> log,
        CancellationToken cancellationToken
    )
    {
        var violations = history.FindViolations(log, campaign.Rules);
        if (campaign.Rules is not { } rules || !violations.IsEmpty)
        {
            return violations;
        }

        var checker = new AdmissionChecker(rules, history.Sent, log);
        using var client = campaign.CreateClient(servers);
        var results = new CampaignResults(client, campaign.Slug);
        var started = TimeProvider.System.GetTimestamp();
        while (true)
        {
            var conflicts = await results.ReadConflictsAsync(cancellationToken);
            var totals = await results.ReadZoneTotalsAsync(cancellationToken);
            var now = TimeProvider.System.GetUtcNow();
            violations = [.. checker.CheckCounts(totals, now), .. checker.CheckConflicts(conflicts)];
            if (violations.IsEmpty || TimeProvider.System.GetElapsedTime(started) > s_catchUpTimeout)
            {
                return violations;
            }

            await Task.Delay(s_pollInterval, TimeProvider.System, cancellationToken);
        }
    }
}
