namespace Actors.Tallying.Tests.Stores;

public abstract class PassageStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const int CertificateCount = 8;

    /// <summary>The number of index seeks in <see cref="PassageStore.AroundSql"/>.</summary>
    private const int SeekCount = 9;

    private ITallyLog Log => Storage.GetService<ITallyLog>();

    private PassageStore Store => Storage.GetService<PassageStore>();

    private Tables Tables => Storage.GetService<Tables>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Ledger_RandomHistoriesInRandomOrder_EqualsTheFold(bool removesUndone)
    {
        var certificates = CreateCertificates(removesUndone);

        await AppendRandomEventsAsync(certificates, firstSeed: removesUndone ? 0 : 100, count: 28);

        foreach (var certificate in certificates)
        {
            var fold = AdmissionFold.Create(certificate.Appended.Events.Values);
            Assert.Equal(fold.State.Zones.ToList(), certificate.State.Zones.ToList());
            AssertTotals(fold, certificate);
        }
    }

    [Fact]
    public async Task ReadAroundAndIsUndone_ForEveryPassage_ReturnWhatTheInterfaceDocuments()
    {
        var certificates = CreateCertificates(removesUndone: false)[..2];
        await AppendRandomEventsAsync(certificates, firstSeed: 200, count: 40);

        foreach (var certificate in certificates)
        {
            var cache = new PassageCache(Store);
            foreach (var passage in certificate.Appended.Events.Values.Where(scan => scan.IsPassage))
            {
                var expected = await certificate.Appended.ReadAroundAsync(certificate.Id, passage, limit: 2);
                var actual = await Store.ReadAroundAsync(certificate.Id, passage, limit: 2);
                Assert.Equal(expected.OrderBy(scan => scan.EventId), actual.OrderBy(scan => scan.EventId));
                var cached = await cache.ReadAroundAsync(certificate.Id, passage, limit: 2);
                Assert.Equal(expected.OrderBy(scan => scan.EventId), cached.OrderBy(scan => scan.EventId));
                Assert.Equal(
                    await certificate.Appended.IsUndoneAsync(certificate.Id, passage),
                    await Store.IsUndoneAsync(certificate.Id, passage)
                );
                Assert.False(await Store.IsUndoneAsync(Guid.NewGuid(), passage));
            }
        }
    }

    [Fact]
    public async Task ReadAround_LongHistory_SeeksInThePassageIndexWithoutSorting()
    {
        var certificate = Guid.NewGuid();
        var rows = Enumerable.Range(1, 1_000).Select(number => CreatePassageRow(certificate, number));
        await Task.WhenAll(rows.Select(Log.AppendAsync));
        if (Tables.IsPostgres)
        {
            await Tables.WriteAsync("ANALYZE tally_event", parameters: null, Cancellation);
        }

        var plan = await ExplainAsync(
            PassageStore.AroundSql,
            new
            {
                certificate,
                zone = Zone.MainId,
                time = Now.AddSeconds(500),
                id = Guid.NewGuid(),
                limit = 3,
                staff = Guid.Empty,
            }
        );

        Assert.Equal(SeekCount, plan.Count(step => step.Contains("tally_event_passage", StringComparison.Ordinal)));
        Assert.DoesNotContain(plan, step => step.Contains("Sort", StringComparison.Ordinal));
        Assert.DoesNotContain(plan, step => step.Contains("TEMP B-TREE", StringComparison.Ordinal));
    }

    [Fact]
    public async Task DeleteBefore_RandomHistories_ChangesNeitherTheNextAnswerNorLaterRows()
    {
        var certificates = CreateCertificates(removesUndone: false);
        await AppendRandomEventsAsync(certificates, firstSeed: 300, count: 28);
        Storage.Clock.Advance(TimeSpan.FromHours(9));

        // The second run deletes the undos whose targets the first run has deleted.
        for (var run = 0; run < 2; run++)
        {
            Assert.NotEqual(0, await DeleteBeforeNowAsync());
            foreach (var certificate in certificates)
            {
                await AssertRemainingRowsSufficeAsync(certificate);
            }
        }

        await AppendRandomEventsAsync(certificates, firstSeed: 400, count: 12);

        foreach (var certificate in certificates)
        {
            AssertTotals(AdmissionFold.Create(certificate.Appended.Events.Values), certificate);
            await AssertRemainingRowsSufficeAsync(certificate);
        }
    }

    [Fact]
    public async Task DeleteBefore_UndoThatIsOlderThanItsTarget_KeepsTheUndo()
    {
        var certificate = new LoggedCertificate(Log, Store);
        var target = CreatePassageRow(certificate.Id, 1).Scan;
        var undo = CreateScan(TallyEventType.Undo, seconds: 0) with { RelatedEventId = target.EventId };
        await certificate.AppendAsync([undo with { ReaderId = target.ReaderId }]);
        Storage.Clock.Advance(TimeSpan.FromDays(1));
        await certificate.AppendAsync([target]);

        Assert.Equal(0, await DeleteBeforeNowAsync());
        Assert.True(await Store.IsUndoneAsync(certificate.Id, target));
    }

    [Theory]
    [InlineData(EntryPolicy.Limited, 12)]
    [InlineData(EntryPolicy.Unlimited, RandomScans.HighestLimit + 1)]
    public async Task DeleteBefore_ManyEntries_KeepsAllOnlyForACard(EntryPolicy policy, int kept)
    {
        var certificate = new LoggedCertificate(Log, Store);
        await certificate.AppendAsync(
            Enumerable
                .Range(1, 12)
                .Select(number =>
                    CreateScan(TallyEventType.Seen, number) with
                    {
                        Answer = ScanAnswer.Admitted,
                        Terms = new EntryTerms(policy, Max: number, Now.AddDays(1), Until: null, Objection: null),
                    }
                )
        );
        Storage.Clock.Advance(TimeSpan.FromDays(1));

        await DeleteBeforeNowAsync();

        Assert.Equal(kept, (await Store.ReadHistoryAsync(certificate.Id, Cancellation)).Count);
    }

    private void AssertTotals(AdmissionFold fold, LoggedCertificate certificate)
    {
        Assert.Equal(AdmissionTotals.GetConflicts(fold), certificate.Totals.Conflicts);
        var later = Now.AddHours(8);
        foreach (var visit in RandomScans.ZoneIds.Select(fold.State.GetVisit))
        {
            var inside = visit.IsInsideAt(later) ? 1L : 0L;
            Assert.Equal((inside, visit.Entries, visit.Exits), certificate.Totals.GetCounts(visit.Zone, later));
        }
    }

    /// <summary>Asserts that a phone that downloads the log now would answer as the whole history requires.</summary>
    private async Task AssertRemainingRowsSufficeAsync(LoggedCertificate certificate)
    {
        var all = certificate.Appended.Events.Values;
        var remaining = (await Store.ReadHistoryAsync(certificate.Id, Cancellation)).Select(row => row.Scan).ToList();
        var ids = remaining.Select(scan => scan.EventId).ToHashSet();
        Assert.DoesNotContain(all, undo => remaining.Exists(undo.Undoes) && !ids.Contains(undo.EventId));
        Assert.Equal(GetNextFaults(AdmissionFold.Create(all)), GetNextFaults(AdmissionFold.Create(remaining)));
    }

    /// <summary>Returns why a later entry would be refused, for each zone and each policy.</summary>
    private List<ScanAnswer?> GetNextFaults(AdmissionFold fold)
    {
        var entry = CreateScan(TallyEventType.Seen, seconds: 8 * 3_600);
        var faults =
            from zone in RandomScans.ZoneIds
            from policy in Enum.GetValues<EntryPolicy>()
            from max in Enumerable.Range(1, RandomScans.HighestLimit)
            let terms = new EntryTerms(policy, max, entry.Time, Until: null, Objection: null)
            select AdmissionRules.FindFault(fold.State.GetVisit(zone), entry with { Terms = terms });
        return [.. faults];
    }

    private LoggedCertificate[] CreateCertificates(bool removesUndone) =>
        [.. Enumerable.Range(0, CertificateCount).Select(_ => new LoggedCertificate(Log, Store, removesUndone))];

    /// <summary>Appends to all certificates concurrently, so that their rows share commits.</summary>
    private Task AppendRandomEventsAsync(LoggedCertificate[] certificates, int firstSeed, int count) =>
        Task.WhenAll(
            certificates.Select(
                (certificate, index) => certificate.AppendAsync(new RandomScans(firstSeed + index).Create(Now, count))
            )
        );

    private Task<long> DeleteBeforeNowAsync() =>
        Storage
            .GetService<LogRetentionStore>()
            .DeleteBeforeAsync(Now, SampleScans.GetRules(highestLimit: RandomScans.HighestLimit), Cancellation);

    private Scan CreateScan(TallyEventType type, int seconds)
    {
        var time = Now.AddSeconds(seconds);
        return new Scan(Guid.NewGuid(), Guid.NewGuid(), "Gate", "expo", time, type, ReaderTime: time, ReceivedAt: time);
    }

    /// <summary>Creates an indexed entry for an odd number, and an indexed exit for an even number.</summary>
    private TallyRow CreatePassageRow(Guid certificate, int number)
    {
        var isEntry = number % 2 == 1;
        var type = isEntry ? TallyEventType.Seen : TallyEventType.Exit;
        var scan = CreateScan(type, number) with
        {
            Answer = DoorAnswers.GetAccepting(type),
            Terms = isEntry
                ? new EntryTerms(EntryPolicy.AfterExit, Max: null, Now.AddDays(1), Until: null, Objection: null)
                : null,
        };
        var decision = new ScanDecision(isEntry ? ScanEffect.CheckedIn : ScanEffect.CheckedOut);
        return new TallyRow(certificate, number, scan, decision, AdmissionState.Empty)
        {
            Counts = new CountChange(Zone.MainId, Entries: isEntry ? 1 : 0, Exits: isEntry ? 0 : 1, []),
        };
    }

    private async Task<List<string>> ExplainAsync(string sql, object parameters)
    {
        if (Tables.IsPostgres)
        {
            return [.. await Tables.ListAsync<string>($"EXPLAIN {sql}", parameters, Cancellation)];
        }

        var steps = await Tables.ListAsync<SqlitePlanRow>($"EXPLAIN QUERY PLAN {sql}", parameters, Cancellation);
        return [.. steps.Select(step => step.Detail)];
    }
}

/// <summary>A row of SQLite's <c>EXPLAIN QUERY PLAN</c>.</summary>
internal sealed record SqlitePlanRow(long Id, long Parent, long Notused, string Detail);
