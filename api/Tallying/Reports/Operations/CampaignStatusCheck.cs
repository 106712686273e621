using Actors.Api.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Tallying.Reports;

/// <summary>Warns of campaigns that are about to be anonymised, and of readers that scan too fast.</summary>
internal sealed class CampaignStatusCheck(CampaignStore campaigns, SpeedWarningStore speedWarnings)
    : StatusCheck(order: 810, TallyingProduct.Module)
{
    private const int MaxSpeedWarnings = 20;
    private const int MaxAnonymisations = 20;

    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) =>
        stored.With(
            new CampaignWarnings(
                await speedWarnings.ListNewestAsync(MaxSpeedWarnings, cancellationToken),
                await ListAnonymisationsAsync(cancellationToken)
            )
        );

    public override Task<StatusReport> PrepareForAsync(Caller caller, StatusReport status)
    {
        if (status.Stored is not { } stored || CampaignScopes.GetCampaigns(caller.Scopes).Count == 0)
        {
            return Task.FromResult(status);
        }

        // A caller who is limited to certain campaigns must not learn about the others.
        var all = stored.Get<CampaignWarnings>();
        var visible = new CampaignWarnings(
            [.. all.SpeedWarnings.Where(warning => caller.HasScope(TallyScopes.Read, warning.Campaign))],
            [.. all.Anonymisations.Where(item => caller.HasScope(TallyScopes.Read, item.Campaign))]
        );
        return Task.FromResult(status with { Stored = stored.With(visible) });
    }

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        var warnings = stored.Get<CampaignWarnings>();
        return warnings
            .Anonymisations.Select(DescribeAnonymisation)
            .Concat(warnings.SpeedWarnings.Select(DescribeSpeedWarning));
    }

    private async Task<List<ScheduledAnonymisation>> ListAnonymisationsAsync(CancellationToken cancellationToken) =>
        (await campaigns.ListAsync(cancellationToken))
            .Where(line => line.AnonymiseAt is not null)
            .Select(line => new ScheduledAnonymisation(line.Slug, line.AnonymiseAt.GetValueOrDefault()))
            .OrderBy(scheduled => scheduled.At)
            .Take(MaxAnonymisations)
            .ToList();

    private static Finding DescribeAnonymisation(ScheduledAnonymisation scheduled) =>
        Findings.Create(
            TallyingSubjects.Campaigns,
            Warning,
            Translatable(
                "The event {slug} is unused and will be anonymised on {date}.",
                scheduled.Campaign,
                $"{scheduled.At:yyyy-MM-dd}"
            ),
            Translatable("Export what you still need, or postpone the anonymisation in the event’s settings."),
            $"/console/campaigns/{scheduled.Campaign}/settings"
        );

    private static Finding DescribeSpeedWarning(SpeedWarning warning) =>
        Findings.Create(
            TallyingSubjects.Readers,
            Warning,
            Translatable(
                "The scanner “{name}” of the event {slug} scanned faster than people can walk.",
                warning.ReaderName,
                warning.Campaign
            ),
            Translatable(
                "Its link may have leaked. In the event’s list of scanners, void its scans or dismiss the warning."
            ),
            $"/console/campaigns/{warning.Campaign}/readers"
        );
}

/// <summary>The warnings about campaigns, as a part of <see cref="StoredStatus"/>.</summary>
/// <param name="SpeedWarnings">
/// The readers that scanned faster than people can walk in the last 24 hours, newest first.
/// </param>
/// <param name="Anonymisations">The campaigns that retention is about to anonymise, soonest first.</param>
internal sealed record CampaignWarnings(
    IReadOnlyList<SpeedWarning> SpeedWarnings,
    IReadOnlyList<ScheduledAnonymisation> Anonymisations
);
