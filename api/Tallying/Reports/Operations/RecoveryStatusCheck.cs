using Actors.Api.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Tallying.Reports;

/// <summary>Reports how far the scanners have brought back the scans that a failover or restore lost.</summary>
internal sealed class RecoveryStatusCheck(RecoveryStore store) : StatusCheck(order: 210, TallyingProduct.Module)
{
    private const int MaxNamedReaders = 10;

    public override IEnumerable<StatusGauge> Gauges =>
        [
            new("actors.epoch.recovered_scans", "Lost scans that scanners have sent again.", stored =>
                FindProgress(stored)?.RecoveredScans ?? 0
            ),
            new("actors.epoch.awaited_readers", "Scanners that have yet to send theirs.", stored =>
                FindProgress(stored)?.AwaitedReaders.Count ?? 0
            ),
        ];

    public override async Task<StoredStatus> ReadStoredAsync(StoredStatus stored, CancellationToken cancellationToken)
    {
        if (stored.Epoch is not { } epoch)
        {
            return stored;
        }

        var progress = epoch.Recent is { } recent ? await store.ReadProgressAsync(recent, cancellationToken) : null;
        return stored with { Epoch = epoch.With(new RecoveryStatus(progress)) };
    }

    public override StatusReport ReadLocal(StatusReport status)
    {
        if (
            !status.Shows(this)
            || status.Stored is not { Epoch: { } epoch } stored
            || FindProgress(stored) is not { } progress
        )
        {
            return status;
        }

        var remedy = Translatable(
            "Lost scans that scanners have brought back: {count}. Check the events’ conflicts for double entries.",
            progress.RecoveredScans
        );
        return status with { Stored = stored with { Epoch = epoch with { Remedy = remedy } } };
    }

    public override Task<StatusReport> PrepareForAsync(Caller caller, StatusReport status)
    {
        if (
            CampaignScopes.GetCampaigns(caller.Scopes).Count == 0
            || status.Stored is not { Epoch: { } epoch } stored
            || FindProgress(stored) is not { } progress
        )
        {
            return Task.FromResult(status);
        }

        // A caller who is limited to certain campaigns must not learn about the others.
        var awaited = progress.AwaitedReaders.Where(reader => caller.HasScope(TallyScopes.Read, reader.Campaign));
        var visible = new RecoveryStatus(progress with { AwaitedReaders = [.. awaited] });
        return Task.FromResult(status with { Stored = stored with { Epoch = epoch.With(visible) } });
    }

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored) =>
        (FindProgress(stored)?.AwaitedReaders ?? [])
            .GroupBy(reader => reader.Campaign, StringComparer.Ordinal)
            .Select(campaign => DescribeAwaitedReaders(campaign.Key, [.. campaign.Select(reader => reader.Name)]));

    private static RecoveryProgress? FindProgress(StoredStatus stored) => stored.Epoch?.Get<RecoveryStatus>().Recovery;

    private static Finding DescribeAwaitedReaders(string campaign, string[] names)
    {
        var listed = string.Join(", ", names.Length > MaxNamedReaders ? [.. names[..MaxNamedReaders], "…"] : names);
        return Findings.Create(
            TallyingSubjects.Readers,
            Warning,
            Translatable(
                "These scanners of the event {slug} have not sent their scans again "
                    + "since the failover or restore: {names}.",
                campaign,
                listed
            ),
            Translatable("Open the scanner page on each phone while it is online. Do not clear its browser data."),
            $"/console/campaigns/{campaign}/readers"
        );
    }
}

/// <summary>The recovery of scans, as a part of <see cref="EpochStatus"/>.</summary>
/// <param name="Recovery">The scanners' progress. It is reported for 24 hours, and is null afterwards.</param>
internal sealed record RecoveryStatus(RecoveryProgress? Recovery);
