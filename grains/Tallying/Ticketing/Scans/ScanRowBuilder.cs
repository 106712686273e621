using Actors.Privacy;

namespace Actors.Tallying.Ticketing;

/// <summary>Decides one event of a certificate and builds its log row.</summary>
/// <param name="stored">The certificate as its grain has cached it.</param>
internal sealed class ScanRowBuilder(
    Guid certificateId,
    StoredCertificate stored,
    EntryRulesHistory rules,
    IPassageReader passages,
    StayAmender stays,
    ITallyLog tallyLog,
    RetentionPeriods retention,
    IGrainFactory grains
)
{
    /// <summary>
    /// An undo makes a certificate usable again, as an exit does. Entry-only readers therefore get only enough undos to
    /// correct mistakes. The reader page applies the same limit in web/src/tallying/scans/undo-limit.ts.
    /// </summary>
    private const int MaxEntryReaderUndos = 2;

    private static readonly TimeSpan s_entryReaderUndoPeriod = TimeSpan.FromHours(24);

    private AdmissionState State => stored.State;

    private AdmissionLedger Ledger =>
        new(passages, certificateId, PassRules.GetHighestLimit(rules, stored.Content?.Pass));

    public ValueTask<TallyRow> BuildAsync(Scan scan, DateTimeOffset now)
    {
        if (stored.Content is not { } certificate || certificate.Campaign != scan.Campaign)
        {
            return ValueTask.FromResult(Reject(scan, stored.Content is null ? ScanAnswer.Unknown : ScanAnswer.Foreign));
        }

        return scan.Type switch
        {
            TallyEventType.Undo => BuildUndoAsync(scan),
            TallyEventType.Resolve => BuildResolutionAsync(scan),
            _ => BuildScanAsync(rules.AsOf(now), certificate.AsOf(now), scan),
        };
    }

    private async ValueTask<TallyRow> BuildScanAsync(EntryRulesHistory history, CertificateInfo certificate, Scan scan)
    {
        var reported = DoorAnswers.GetReported(scan);
        scan =
            reported == ScanAnswer.Ask
                ? await DecideAsync(history, certificate, scan)
                : Accept(history, certificate, scan, reported);
        if (scan.IsPassage && !AttendeeHistory.IsCopy(scan))
        {
            var sessionId = scan.GetSessionId(history.GetCurrent().Event, certificate.GetTermsAt(scan.Time));
            scan = sessionId is null ? scan : scan with { SessionId = sessionId };
        }

        if (scan.Answer == ScanAnswer.Admitted)
        {
            scan = await stays.UpdateEndAsync(history.GetCurrent(), certificate, scan);
        }

        var change = await Ledger.AddAsync(State, scan);
        var decision =
            scan.Type == TallyEventType.Exit
                ? ScanDecisions.ForExit(scan, State, change)
                : ScanDecisions.ForEntry(scan, State, change);
        if (!scan.IsPassage && scan.Terms is { Policy: EntryPolicy.AfterExit })
        {
            // The terms of a refusal only tell its policy. Omit the default, to keep the most frequent rows small.
            scan = scan with { Terms = null };
        }

        return CreateRow(scan, decision, change);
    }

    private async ValueTask<Scan> DecideAsync(EntryRulesHistory history, CertificateInfo certificate, Scan scan)
    {
        // A question is answered by the newest rules and ticket, even if the clock of the reader's silo is behind.
        DateTimeOffset[] times =
        [
            scan.ReceivedAt,
            scan.Time,
            history.GetCurrent().From,
            certificate.GetTermsChangedAt(),
        ];
        var now = times.Max();
        var visit = State.GetVisit(scan.ZoneId);
        var decided = AdmissionRules.Decide(history, certificate.GetTermsAt, visit, scan, now);
        if (
            decided.Answer != ScanAnswer.Admitted
            || AdmissionRules.GetEnforcedCapacity(history.GetCurrent(), visit, decided) is not { } capacity
        )
        {
            return decided;
        }

        var inside = await grains
            .GetCampaignGrain(scan.Campaign)
            .ReservePlaceAsync(scan.ZoneId, capacity, scan.EventId);
        return AdmissionRules.Decide(history, certificate.GetTermsAt, visit, scan, now, inside);
    }

    /// <summary>
    /// Completes a scan that the door has already answered. A passage that is copied to a replacement certificate keeps
    /// the terms of the original.
    /// </summary>
    private static Scan Accept(EntryRulesHistory history, CertificateInfo certificate, Scan scan, ScanAnswer answer)
    {
        var terms = scan.Terms;
        if (terms is null && scan.Type == TallyEventType.Seen)
        {
            terms = AdmissionRules.GetTerms(history.GetAt(scan.Time), certificate.GetTermsAt(scan.Time), scan);
        }

        return scan with
        {
            Answer = answer,
            Terms = terms,
        };
    }

    private async ValueTask<TallyRow> BuildUndoAsync(Scan undo)
    {
        if (undo.RelatedEventId is not { } related)
        {
            return Reject(undo, ScanAnswer.Unknown);
        }

        var target = await tallyLog.FindAsync(related);
        if (target is not null && !(await CanBeReferredToAsync(target, undo) && undo.Undoes(target.Scan)))
        {
            return Reject(undo, ScanAnswer.Unknown);
        }

        var change = await Ledger.UndoAsync(State, undo, target?.Scan);
        if (undo.EntryOnly && change.Counts is not null)
        {
            var since = undo.ReceivedAt - s_entryReaderUndoPeriod;
            var recent = Array.FindAll(State.EntryReaderUndos ?? [], at => at > since);
            if (recent.Length >= MaxEntryReaderUndos)
            {
                return Reject(undo, ScanAnswer.Unknown);
            }

            change = change with { State = change.State with { EntryReaderUndos = [.. recent, undo.ReceivedAt] } };
        }

        if (target is null)
        {
            return CreateRow(undo, new ScanDecision(ScanEffect.AwaitingTarget), change);
        }

        // Log the undo with its target's zone and gate, so that it decrements the counts that the target incremented.
        var located = undo with { Zone = target.Scan.ZoneId, Gate = target.Scan.Gate };
        return CreateRow(located, ScanDecisions.ForUndo(target.Scan, State, change), change);
    }

    private async ValueTask<TallyRow> BuildResolutionAsync(Scan resolution)
    {
        var target = resolution.RelatedEventId is { } related ? await tallyLog.FindAsync(related) : null;
        if (target is null || !await CanBeReferredToAsync(target, resolution))
        {
            return Reject(resolution, ScanAnswer.Unknown);
        }

        var located = resolution with { Zone = target.Scan.ZoneId };
        return CreateRow(located, new ScanDecision(ScanEffect.ConflictResolved), new AdmissionChange(State));
    }

    /// <summary>
    /// Returns whether a row can be undone or resolved. It must be an entry or exit of this certificate and campaign.
    /// It must not have expired, because retention may have deleted the neighbours that an undo reads.
    /// </summary>
    private async Task<bool> CanBeReferredToAsync(TallyRow target, Scan referrer) =>
        target.Scan.Type is TallyEventType.Seen or TallyEventType.Exit
        && target.Certificate == certificateId
        && target.Scan.Campaign == referrer.Campaign
        && await retention.IsScanKeptAsync(referrer.ReceivedAt - target.Scan.ReceivedAt);

    /// <summary>
    /// Builds the row of an event that has no effect. It is logged without its target, so that code that reads the log
    /// does not treat the target as undone or resolved.
    /// </summary>
    private TallyRow Reject(Scan scan, ScanAnswer reason)
    {
        var rejected = scan with { RelatedEventId = null, Terms = null };
        if (scan.Type is TallyEventType.Seen or TallyEventType.Exit)
        {
            return CreateRow(rejected with { Answer = reason }, ScanDecisions.None, new AdmissionChange(State));
        }

        var effect = reason == ScanAnswer.Foreign ? ScanEffect.WrongCampaign : ScanEffect.Rejected;
        return CreateRow(rejected with { Answer = null }, new ScanDecision(effect), new AdmissionChange(State));
    }

    private TallyRow CreateRow(Scan scan, ScanDecision decision, AdmissionChange change) =>
        new(certificateId, stored.LastSequenceNumber + 1, scan, decision, change.State)
        {
            Counts = change.Counts,
            Conflicts = change.Conflicts,
        };
}
