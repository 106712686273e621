namespace Actors.Permits;

/// <summary>Dates a dossier for the figures and the lists.</summary>
/// <remarks>
/// A source gives only the latest time of each state, and may omit one. Each new version of a dossier therefore
/// inherits what the stored one knew. Deadlines and emails use the source's own times.
/// </remarks>
public static class DossierTimeline
{
    internal const int MaxReopenings = 20;

    /// <summary>Returns when the dossier was first submitted, which can be an estimate.</summary>
    public static DateTimeOffset? GetSubmittedAt(this Dossier dossier) =>
        dossier.FirstInitiatedAt ?? dossier.InitiatedAt ?? dossier.EstimatedInitiatedAt ?? dossier.ReceivedAt;

    /// <summary>Returns the time of the decision in force, which can be an estimate. Null if there is none.</summary>
    /// <remarks>A dossier that is under review again can still have the time of its former decision.</remarks>
    public static DateTimeOffset? GetDecidedAt(this Dossier dossier) =>
        dossier.State >= DossierState.Closed ? dossier.ProcessedAt ?? dossier.EstimatedProcessedAt : null;

    /// <summary>Returns a new version with the past of the stored one. Repeating the call changes nothing.</summary>
    internal static Dossier Continue(Dossier? stored, Dossier incoming, DateTimeOffset now)
    {
        if (ManualPermits.IsKey(incoming.Key))
        {
            return incoming;
        }

        var reopening = stored is null ? null : FindReopening(stored, incoming, now);
        DossierReopening?[] known = [.. incoming.Reopenings, .. stored?.Reopenings ?? [], reopening];
        var reopenings = known.OfType<DossierReopening>().DistinctBy(item => item.DecidedAt);
        var next = incoming with
        {
            FirstInitiatedAt = FindFirstInitiation(stored, incoming),
            Reopenings = [.. reopenings.OrderBy(item => item.DecidedAt).TakeLast(MaxReopenings)],
        };
        if (next is { State: >= DossierState.Closed, ProcessedAt: null })
        {
            var sameDecision = reopening is null ? stored?.GetDecidedAt() : null;
            next = next with { EstimatedProcessedAt = sameDecision ?? next.UpdatedAt ?? now };
        }

        return next is { FirstInitiatedAt: null, InitiatedAt: null }
            ? next with
            {
                EstimatedInitiatedAt = EstimateInitiation(stored, next, now),
            }
            : next;
    }

    private static DateTimeOffset? FindFirstInitiation(Dossier? stored, Dossier incoming)
    {
        DateTimeOffset?[] times =
        [
            stored?.FirstInitiatedAt,
            stored?.InitiatedAt,
            incoming.FirstInitiatedAt,
            incoming.InitiatedAt,
        ];
        var first = times.Min();
        return first == incoming.InitiatedAt ? null : first;
    }

    /// <summary>
    /// Returns null if the start of the review stands for the submission, or if the state is unknown.
    /// </summary>
    private static DateTimeOffset? EstimateInitiation(Dossier? stored, Dossier next, DateTimeOffset now)
    {
        if ((stored?.GetSubmittedAt() ?? next.ReceivedAt) is { } known)
        {
            return known == next.ReceivedAt ? null : known;
        }

        return next.State is DossierState.Unknown
            ? null
            : next.CreatedAt ?? next.GetDecidedAt() ?? next.UpdatedAt ?? now;
    }

    /// <remarks>
    /// A dossier can be reopened and decided again between two reads. If only the time of its decision differs, that
    /// time was corrected.
    /// </remarks>
    private static DossierReopening? FindReopening(Dossier stored, Dossier incoming, DateTimeOffset now)
    {
        if (stored.GetDecidedAt() is not { } decidedAt || incoming.State is DossierState.Unknown)
        {
            return null;
        }

        var isResumed = incoming.InitiatedAt != stored.InitiatedAt || incoming.ReceivedAt != stored.ReceivedAt;
        if (incoming.State == stored.State && !(isResumed && (incoming.ProcessedAt ?? now) > decidedAt))
        {
            return null;
        }

        var resumedAt = new[] { incoming.InitiatedAt, incoming.ReceivedAt }.Where(time => time > decidedAt).Min();
        if (resumedAt is null && incoming.State != stored.State)
        {
            resumedAt = incoming.GetDecidedAt() ?? (incoming.UpdatedAt > decidedAt ? incoming.UpdatedAt : now);
        }

        return resumedAt is { } reopenedAt && reopenedAt > decidedAt ? new(decidedAt, reopenedAt) : null;
    }
}
