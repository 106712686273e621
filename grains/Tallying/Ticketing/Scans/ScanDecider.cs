using Actors.Privacy;

namespace Actors.Tallying.Ticketing;

/// <summary>Turns a scan into a log row, and starts the work that follows from a stored row.</summary>
/// <remarks>All certificate grains of a silo share one instance, so it holds no state.</remarks>
internal sealed class ScanDecider(
    ITallyLog tallyLog,
    PassageStore passages,
    StayAmender stays,
    RetentionPeriods retention,
    IGrainFactory grains,
    TimeProvider time
)
{
    /// <summary>Returns whether an edit of the certificate could change the answer.</summary>
    public static bool DependsOnContent(Scan scan) =>
        scan is { Answer: ScanAnswer.Duplicate, Terms.Policy: EntryPolicy.Limited }
        || (scan.Terms?.Objection ?? scan.Answer)
            is ScanAnswer.Unknown
                or ScanAnswer.Foreign
                or ScanAnswer.Blocked
                or ScanAnswer.Expired
                or ScanAnswer.Early
                or ScanAnswer.WrongType
                or ScanAnswer.WrongTime;

    public PassageCache CreatePassageCache() => new(passages);

    public ValueTask<TallyRow> DecideAsync(
        Guid id,
        StoredCertificate stored,
        PassageCache cache,
        Scan scan,
        EntryRulesHistory rules
    )
    {
        cache.Validate(stored);
        return new ScanRowBuilder(id, stored, rules, cache, stays, tallyLog, retention, grains).BuildAsync(
            scan,
            time.GetUtcNow()
        );
    }

    /// <summary>Starts the work that a stored row causes, and that its answer does not have to wait for.</summary>
    public void StartFollowUps(TallyRow row, CertificateInfo? certificate)
    {
        if (row is { Counts: not null, Scan: { Type: TallyEventType.Undo, RelatedEventId: { } undone } })
        {
            passages.RemoveFromIndexAsync(undone).Ignore();
        }

        // The scan's path does not read the session, which may have been made longer before a late upload.
        if (
            row is { Counts: not null, Scan.Type: TallyEventType.Seen }
            && certificate is not null
            && StayAmender.FindUnfollowedSession(certificate, row.Scan) is not null
        )
        {
            grains.GetCertificateGrain(certificate.Id).UpdateStaysAsync(certificate.Campaign).Ignore();
        }

        // A reader's undo matters even if it changes nothing here, because its target may have been moved already.
        var concernsReplacement =
            row.Scan.Type == TallyEventType.Undo
                ? row.Scan.ReaderId != Guid.Empty && row.Scan.RelatedEventId is not null
                : row.Counts is not null;
        if (concernsReplacement && certificate is { Revoked: true } revoked)
        {
            grains.GetTicketReplacementGrain(revoked.Id).MovePassagesAsync(revoked.Campaign).Ignore();
        }
    }
}
