using Orleans.Storage;

namespace Actors.Tallying;

// This part appends the certificate's rows to the scan log.
internal sealed partial class CertificateGrain
{
    private const int MaxAttempts = 5;

    private readonly PassageCache _passages = new(services.Passages);

    public async Task<ScanResponse> ScanAsync(Scan scan)
    {
        var rules = await services.Rules.GetAsync(scan.Campaign);
        if (rules.IsClosed)
        {
            // The scan stays unconfirmed. The campaign's readers are ended within seconds.
            throw new InvalidOperationException($"Campaign {scan.Campaign} is closed.");
        }

        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var row = await BuildRowAsync(scan, rules);
            if (await AppendAsync(row) is { } position)
            {
                _passages.Apply(row);
                LogDecided(new MaskedUuid(Id), scan.EventId, row.Scan.Answer, row.Decision.Effect);
                StartFollowUps(row);
                return CreateResponse(row, position);
            }

            if (await services.Log.FindAsync(scan.EventId) is { } stored)
            {
                // The event ID is already in the log. Return the stored decision only if it is for this certificate.
                // Otherwise a reused ID could admit a second ticket.
                if (stored.Certificate != Id)
                {
                    return new ScanResponse(new ScanDecision(ScanEffect.Rejected), Place: null);
                }

                // The first attempt may have ended with a crash before it started the follow-ups.
                StartFollowUps(stored);
                return CreateResponse(stored, position: null);
            }

            _cached = await store.FindAsync(Id);
        }

        throw CreateWriteConflictException();
    }

    /// <remarks>
    /// The cached certificate is stale if a duplicate activation of this grain created or edited it. The certificate is
    /// therefore reloaded before a scan is refused because of its content.
    /// </remarks>
    private async ValueTask<TallyRow> BuildRowAsync(Scan scan, EntryRulesHistory rules)
    {
        var row = await BuildRowFromCacheAsync(scan, rules);
        if (!DependsOnContent(row.Scan.Terms?.Objection ?? row.Scan.Answer))
        {
            return row;
        }

        _cached = await store.FindAsync(Id);
        return await BuildRowFromCacheAsync(scan, rules);
    }

    private ValueTask<TallyRow> BuildRowFromCacheAsync(Scan scan, EntryRulesHistory rules)
    {
        _passages.Validate(_cached);
        return new ScanRowBuilder(Id, _cached, rules, _passages, services).BuildAsync(scan);
    }

    private static bool DependsOnContent(ScanAnswer? answer) =>
        answer
            is ScanAnswer.Unknown
                or ScanAnswer.Foreign
                or ScanAnswer.Blocked
                or ScanAnswer.Expired
                or ScanAnswer.Early
                or ScanAnswer.WrongType
                or ScanAnswer.WrongTime;

    private async Task<long?> AppendAsync(TallyRow row)
    {
        var position = await services.Log.AppendAsync(row);
        if (position is not null)
        {
            _cached = _cached with { LastSequenceNumber = row.SequenceNumber!.Value, State = row.State! };
        }

        return position;
    }

    /// <summary>Starts the work that a stored row causes, and that its answer does not have to wait for.</summary>
    private void StartFollowUps(TallyRow row)
    {
        if (row is { Counts: not null, Scan: { Type: TallyEventType.Undo, RelatedEventId: { } undone } })
        {
            services.Passages.RemoveFromIndexAsync(undone).Ignore();
        }

        // A reader's undo matters even if it changes nothing here, because its target may have been moved already.
        var concernsReplacement =
            row.Scan.Type == TallyEventType.Undo
                ? row.Scan.ReaderId != Guid.Empty && row.Scan.RelatedEventId is not null
                : row.Counts is not null;
        if (concernsReplacement && _cached.Content is { Revoked: true } revoked)
        {
            GrainFactory.GetAttendeeGrain(Id).MovePassagesAsync(revoked.Campaign).Ignore();
        }
    }

    private ScanResponse CreateResponse(TallyRow row, long? position)
    {
        var certificate = _cached.Content?.Campaign == row.Scan.Campaign ? _cached.Content.ToChangeWithoutData() : null;
        return new ScanResponse(
            row.Decision,
            position,
            row.IsReturn,
            row.Scan,
            certificate,
            row.Conflicts?.Opened.ToArray()
        );
    }

    /// <summary>
    /// Appends a row after the certificate was revoked or blocked. If a duplicate activation of this grain then tries to
    /// admit the certificate, its write conflicts with that row, and it reloads the certificate.
    /// </summary>
    private async Task StopDuplicateActivationsAsync(string campaign, bool isRevocation)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (_cached.State.Revoked)
            {
                return;
            }

            var row = new TallyRow(
                Id,
                _cached.LastSequenceNumber + 1,
                Scan.CreateForStaff(Guid.NewGuid(), campaign, TallyEventType.Revoked, GetNow()),
                ScanDecisions.None,
                _cached.State with
                {
                    Revoked = isRevocation,
                }
            );
            if (await AppendAsync(row) is not null)
            {
                return;
            }

            _cached = await store.FindAsync(Id);
        }

        throw CreateWriteConflictException();
    }

    private static InconsistentStateException CreateWriteConflictException() =>
        new($"Write conflict after {MaxAttempts} attempts.");
}
