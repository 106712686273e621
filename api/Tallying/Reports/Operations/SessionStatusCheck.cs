using Actors.Api.Operations;

namespace Actors.Api.Tallying.Reports;

/// <summary>
/// Warns before a series of sessions runs out. Unlike the same readiness finding, this warning is emailed.
/// </summary>
internal sealed class SessionStatusCheck(EventSessionStore sessions, DismissalStore dismissals, TimeProvider time)
    : StatusCheck(order: 815, TallyingProduct.Module)
{
    public override async Task<StoredStatus> ReadStoredAsync(StoredStatus stored, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var ends = new List<SeriesEnd>();
        foreach (
            var (slug, details) in await sessions.ListEndingAsync(
                new(now, now + SessionReadiness.Notice),
                cancellationToken
            )
        )
        {
            if (
                !details.IsCalledOff
                && await sessions.FindHeldSpanAsync(slug, cancellationToken) is { } span
                && SessionReadiness.CheckEnd(span, details, now, Language.English) is not null
                && !(await dismissals.ListAsync(slug, cancellationToken)).Any(dismissal =>
                    Dismisses(dismissal, span, details)
                )
            )
            {
                ends.Add(new(slug, EventDays.GetDate(span.Until.AddTicks(-1), details)));
            }
        }

        return stored.With(new SeriesEnds(ends));

        bool Dismisses(Dismissal dismissal, TimeWindow span, EventDetails details)
        {
            var language = FindingFingerprint.GetLanguage(dismissal.Fingerprint);
            var finding = SessionReadiness.CheckEnd(span, details, now, language)!;
            return FindingFingerprint.Create(finding, language) == dismissal.Fingerprint;
        }
    }

    public override Task<StatusReport> PrepareForAsync(Caller caller, StatusReport status)
    {
        if (status.Stored is not { } stored || CampaignScopes.GetCampaigns(caller.Scopes).Count == 0)
        {
            return Task.FromResult(status);
        }

        var visible = stored.Get<SeriesEnds>().Items.Where(end => caller.HasScope(TallyScopes.Read, end.Campaign));
        return Task.FromResult(status with { Stored = stored.With(new SeriesEnds([.. visible])) });
    }

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored) =>
        stored
            .Get<SeriesEnds>()
            .Items.Select(end =>
                Findings.Create(
                    TallyingSubjects.Campaigns,
                    FindingLevel.Warning,
                    Translatable(
                        "The event {slug} has no sessions after {date}.",
                        end.Campaign,
                        $"{end.LastDay:yyyy-MM-dd}"
                    ),
                    Translatable("Extend the series, unless it is meant to end then."),
                    $"/console/campaigns/{end.Campaign}/sessions"
                )
            );

    private sealed record SeriesEnds(IReadOnlyList<SeriesEnd> Items);

    private sealed record SeriesEnd(string Campaign, DateOnly LastDay);
}
