namespace Actors.ApiKit;

/// <summary>Appends the rows that a certificate grain would store for the scans of an offline reader.</summary>
internal sealed class SampleScans(IStorageHarness storage)
{
    private static readonly Guid s_reader = Guid.NewGuid();

    private readonly DateTimeOffset _start = storage.Clock.GetUtcNow();
    private int _count;

    public string Campaign { get; init; } = "expo";

    public EntryRules Rules { get; set; } = EntryRules.CreateDefault("UTC");

    /// <summary>
    /// The time of the latest scan that was given no time. Each one is a second after the previous one.
    /// </summary>
    public DateTimeOffset Time => _start.AddSeconds(_count);

    /// <summary>Returns what retention asks for the rules of a campaign.</summary>
    public static Func<string, Task<EntryRulesHistory>> GetRules(EntryRules? rules = null, int highestLimit = 1) =>
        _ => Task.FromResult(new EntryRulesHistory(1, [rules ?? EntryRules.CreateDefault("UTC")], highestLimit));

    public Task<TallyRow> EnterAsync(Guid certificate, DateTimeOffset? at = null, string zone = Zone.MainId) =>
        AppendAsync(
            certificate,
            CreateScan(TallyEventType.Seen, at) with
            {
                Zone = zone,
                Answer = ScanAnswer.Admitted,
            }
        );

    public Task<TallyRow> ExitAsync(Guid certificate, DateTimeOffset? at = null, string zone = Zone.MainId) =>
        AppendAsync(certificate, CreateScan(TallyEventType.Exit, at) with { Zone = zone, Answer = ScanAnswer.Left });

    public Task<TallyRow> UndoAsync(TallyRow target) =>
        AppendAsync(target.Certificate, CreateScan(TallyEventType.Undo) with { RelatedEventId = target.Scan.EventId });

    public Task<TallyRow> ResolveAsync(TallyRow target) =>
        AppendAsync(
            target.Certificate,
            CreateScan(TallyEventType.Resolve) with
            {
                RelatedEventId = target.Scan.EventId,
            }
        );

    /// <summary>Records a replacement and moves the passages, as <see cref="TicketReplacementGrain"/> does.</summary>
    public async Task MoveAsync(Guid lost, Guid replacement, bool isTransfer = false)
    {
        var passages = storage.GetService<PassageStore>();
        await storage.ContinueTicketAsync(lost, replacement, isTransfer);
        List<PassageMoves.Step> steps;
        do
        {
            var lostRows = await passages.ReadHistoryAsync(lost, CancellationToken.None);
            var replacementRows = await passages.ReadHistoryAsync(replacement, CancellationToken.None);
            steps = PassageMoves.Plan(lostRows, replacement, replacementRows, Time);
            foreach (var step in steps)
            {
                await AppendAsync(step.Certificate, step.Scan);
            }
        } while (steps.Count > 0);
    }

    private Scan CreateScan(TallyEventType type, DateTimeOffset? at = null)
    {
        var time = at ?? _start.AddSeconds(Interlocked.Increment(ref _count));
        return new Scan(Guid.NewGuid(), s_reader, "Marie", Campaign, time, type, Offline: true, Gate: "North");
    }

    public async Task<TallyRow> AppendAsync(Guid certificate, Scan scan)
    {
        var log = storage.GetService<ITallyLog>();
        var stored = await storage.GetService<CertificateStore>().FindAsync(certificate);
        var ledger = new AdmissionLedger(storage.GetService<PassageStore>(), certificate, highestLimit: 1);
        var state = stored.State;
        var change = new AdmissionChange(state);
        var decision = new ScanDecision(ScanEffect.ConflictResolved);
        if (scan.IsPassage && !AttendeeHistory.IsCopy(scan) && stored.Content is { } content)
        {
            scan = scan with { SessionId = scan.GetSessionId(Rules.Event, content.GetTermsAt(scan.Time)) };
        }

        switch (scan.Type)
        {
            case TallyEventType.Seen:
                var ticket = stored.Content?.GetCurrentTerms() ?? new TicketTerms(null, null, null, false, false);
                scan = scan with { Terms = scan.Terms ?? AdmissionRules.GetTerms(Rules, ticket, scan) };
                change = await ledger.AddAsync(state, scan);
                decision = ScanDecisions.ForEntry(scan, state, change);
                break;
            case TallyEventType.Exit:
                change = await ledger.AddAsync(state, scan);
                decision = ScanDecisions.ForExit(scan, state, change);
                break;
            case TallyEventType.Undo:
                var target = (await log.FindAsync(scan.RelatedEventId!.Value))!.Scan;
                change = await ledger.UndoAsync(state, scan, target);
                decision = ScanDecisions.ForUndo(target, state, change);
                break;
        }

        var row = new TallyRow(certificate, stored.LastSequenceNumber + 1, scan, decision, change.State)
        {
            Counts = change.Counts,
            Conflicts = change.Conflicts,
        };
        return row with { Position = (await log.AppendAsync(row))!.Value };
    }
}
