using System.Collections.Concurrent;

namespace Actors.Permits;

/// <summary>
/// Synchronizes dossiers from Kinto. Each run fetches the records that were modified or deleted since the collection's
/// timestamp in the previous run.
/// </summary>
internal sealed class KintoSource(
    KintoClient client,
    DossierReader reader,
    DossierStore dossiers,
    DossierQueries dossierQueries,
    IGrainFactory grains,
    SkippedItemTracker skipped,
    TimeProvider time
) : IDossierSource
{
    private const int PageSize = 500;
    private const int KeysPerRequest = 50;
    private const int MaxRecordTokens = 300_000;

    /// <summary>A sample's records are in memory together. Those that do not fit are left out.</summary>
    private const int MaxSampleBytes = 4 << 20;

    /// <summary>How long after its timestamp a change can appear in Kinto.</summary>
    private static readonly TimeSpan s_overlap = TimeSpan.FromMinutes(10);

    public string Identity => client.RecordsUrl;

    public async Task<SourceSample> ReadSampleAsync(CancellationToken cancellationToken)
    {
        var query = $"_sort=-last_modified&_limit={SourceSample.MaxRecords}&metadata.state=closed";
        var bytesLeft = MaxSampleBytes;
        var page = await client.GetPageAsync<byte[]>(
            new Uri($"{client.RecordsUrl}?{query}"),
            KeepIfItFits,
            isInteractive: true,
            cancellationToken
        );
        ImmutableArray<JsonElement> records = [.. page.Records.Take(SourceSample.MaxRecords).Select(ParseSample)];
        var fields = records.SelectMany(reader.ListFields).Distinct().Take(SourceSample.MaxFields);
        return new SourceSample(Title: null, [.. fields], records);

        byte[]? KeepIfItFits(ReadOnlyMemory<byte> element)
        {
            if (element.IsEmpty || element.Length > bytesLeft)
            {
                return null;
            }

            bytesLeft -= element.Length;
            return element.ToArray();
        }
    }

    public async Task<SyncResult> SyncAsync(
        SourceCursor cursor,
        DossierMapping mapping,
        CancellationToken cancellationToken
    )
    {
        // Kinto returns deleted records only if the request has _since, so a complete reading needs it too.
        var since = Math.Max(cursor.Changes?.ToUnixTimeMilliseconds() ?? 0, 1);
        var list = $"{client.RecordsUrl}?_sort=last_modified&_limit={PageSize}";
        var run = new SyncRun(mapping, [], []);
        var (changed, first) = await ImportPagesAsync(new Uri($"{list}&_since={since}"), run, cancellationToken);
        if (first.Timestamp < cursor.Changes)
        {
            // The collection was recreated or restored from a backup, so its changes can have any time.
            return await SyncAsync(SourceCursor.Start, mapping, cancellationToken);
        }

        // _since is exclusive. Go back a millisecond, in case another record gets the same timestamp.
        var next = (first.Timestamp ?? run.NewestModified) is { } newest
            ? SourceCursor.GetNext(newest.AddMilliseconds(-1), first.SourceTime, s_overlap)
            : cursor.Changes;

        // Kinto can hold several records for one dossier, and a dossier must be deleted only if none remains. For each
        // deleted record, fetch the other records of the same dossier.
        foreach (var ids in run.DeletedRecordIds.Chunk(KeysPerRequest).ToList())
        {
            var keys = await Task.WhenAll(
                ids.Select(async id => await dossierQueries.FindKeyBySourceIdAsync(id, cancellationToken))
            );
            var filter = string.Join(',', keys.OfType<string>());
            if (filter.Length > 0)
            {
                var duplicates = await ImportPagesAsync(new Uri($"{list}&in_ds_key={filter}"), run, cancellationToken);
                changed += duplicates.Changed;
            }
        }

        changed += await ApplyDeletionsAsync(run, cancellationToken);

        // The cursor stays while a stored dossier's record is unreadable, so that the record is requested again.
        var unread = await ListUnreadNumbersAsync(run, cancellationToken);
        return new SyncResult(changed, unread.IsEmpty ? new SourceCursor(next) : cursor, unread.Length)
        {
            UnreadNumbers = unread,
            HasSkipped = run.HasSkipped,
        };
    }

    /// <summary>Parses a record. An invalid one becomes an undefined value, which the reader rejects.</summary>
    private static JsonElement ParseSample(byte[] record) => PartnerJson.Parse(record, MaxRecordTokens).Root;

    private async Task<ImmutableArray<long>> ListUnreadNumbersAsync(SyncRun run, CancellationToken cancellationToken)
    {
        var numbers = new List<long>();
        foreach (var id in run.UnreadableRecordIds)
        {
            if (
                await dossierQueries.FindKeyBySourceIdAsync(id, cancellationToken) is { } key
                && await dossiers.ReadAsync(key, cancellationToken) is { Record.Number: { } number }
            )
            {
                numbers.Add(number);
            }
        }

        return [.. numbers];
    }

    private async Task<(long Changed, KintoPage<Dossier> First)> ImportPagesAsync(
        Uri address,
        SyncRun run,
        CancellationToken cancellationToken
    )
    {
        var guard = new PagingGuard(RunError.KintoTruncated);
        var changed = 0L;
        KintoPage<Dossier>? first = null;
        while (true)
        {
            var page = await client.GetPageAsync<Dossier>(
                address,
                element => ParseRecord(element, run),
                isInteractive: false,
                cancellationToken
            );
            first ??= page;
            changed += await SaveDossiersAsync(page.Records, run, cancellationToken);
            if (page.Backoff > TimeSpan.Zero)
            {
                var delay = page.Backoff < SourceHttpClient.MaxDelay ? page.Backoff : SourceHttpClient.MaxDelay;
                await Task.Delay(delay, time, cancellationToken);
            }

            if (page.Next is null)
            {
                return (changed, first);
            }

            guard.Visit(page.Next.PathAndQuery);
            address = page.Next;
        }
    }

    private Task<long> SaveDossiersAsync(IEnumerable<Dossier> records, SyncRun run, CancellationToken cancellationToken)
    {
        // If a page has several records for one dossier, keep only the newest.
        Dossier[] latest =
        [
            .. records
                .GroupBy(record => record.Key)
                .Select(versions => versions.OrderBy(record => record.UpdatedAt).Last()),
        ];
        return FanOut.RunAndCountAsync(
            latest,
            FanOut.DefaultLimit,
            record => SaveDossierAsync(record, run),
            cancellationToken
        );
    }

    private async Task<bool> SaveDossierAsync(Dossier record, SyncRun run)
    {
        var status = SaveDossierStatus.Unchanged;
        await skipped.RunOrSkipAsync(nameof(KintoSource), $"dossier {record.Key}", async () =>
            status = await grains.GetDossierGrain(record.Key).SaveAsync(record, isBulk: true)
        );
        if (status is SaveDossierStatus.Outdated)
        {
            run.OutdatedRecordsByKey[record.Key] = record;
        }

        return status is SaveDossierStatus.Saved;
    }

    /// <summary>
    /// Deletes the dossiers whose Kinto records were deleted. Call this only after all fetched records are saved.
    /// Otherwise a dossier that was deleted and recreated in Kinto would lose its alerts.
    /// </summary>
    private Task<long> ApplyDeletionsAsync(SyncRun run, CancellationToken cancellationToken) =>
        FanOut.RunAndCountAsync(
            run.DeletedRecordIds,
            FanOut.DefaultLimit,
            async id =>
            {
                var isChanged = false;
                await skipped.RunOrSkipAsync(nameof(KintoSource), "a deleted record", async () =>
                    isChanged = await ApplyDeletionsAsync(id, run, cancellationToken)
                );
                return isChanged;
            },
            cancellationToken
        );

    private async Task<bool> ApplyDeletionsAsync(string id, SyncRun run, CancellationToken cancellationToken)
    {
        if (await dossierQueries.FindKeyBySourceIdAsync(id, cancellationToken) is not { } key)
        {
            return false;
        }

        var dossier = grains.GetDossierGrain(key);
        if (
            run.OutdatedRecordsByKey.TryGetValue(key, out var older)
            && !run.DeletedRecordIds.Contains(older.SourceId ?? "")
        )
        {
            // Kinto still has an older record for this dossier, so save that record instead of deleting the dossier.
            // Give the record the stored dossier's UpdatedAt. Otherwise the grain would ignore it as outdated.
            var current = await dossier.GetAsync();
            return await SaveDossierAsync(older with { UpdatedAt = current?.Record.UpdatedAt }, run);
        }

        return await dossier.DeleteAsync();
    }

    /// <summary>
    /// Parses a Kinto record. Returns null if the record is invalid or is a deletion marker (tombstone). Invalid
    /// records are reported. Deletions are added to <paramref name="run"/> and applied at the end.
    /// </summary>
    private Dossier? ParseRecord(ReadOnlyMemory<byte> element, SyncRun run)
    {
        string? id = null;
        try
        {
            var root = PartnerJson.Parse(element.Span, MaxRecordTokens).Root;
            if (root.ValueKind is JsonValueKind.Undefined)
            {
                throw new JsonException("The record is too large, or is not valid JSON.");
            }

            // The ID is truncated like that of a stored dossier.
            id = new LenientJsonValue(root, "", new DossierFaultCollector())["id"].GetText();
            if (root.TryGetProperty("last_modified", out var modified))
            {
                run.NewestModified = KintoClient.ParseTimestamp(modified.GetRawText()) ?? run.NewestModified;
            }

            if (root.TryGetProperty("deleted", out var deleted) && deleted.ValueKind is JsonValueKind.True)
            {
                if (id is not null)
                {
                    run.DeletedRecordIds.Add(id);
                }

                return null;
            }

            var (record, problem) = reader.Read(root, run.Mapping);
            if (record is null)
            {
                throw new JsonException($"{problem}");
            }

            run.DeletedRecordIds.Remove(record.SourceId ?? "");
            return record with { Origin = DossierOrigin.Compute(this) };
        }
        catch (Exception exception) when (exception is JsonException || Failures.IsCausedByInvalidItem(exception))
        {
            run.HasSkipped = true;
            if (id is not null)
            {
                run.UnreadableRecordIds.Add(id);
            }

            skipped.RecordSkippedItem(nameof(KintoSource), "an unreadable record", exception);
            return null;
        }
    }

    /// <summary>The state of one synchronization. It is used to apply deletions after all pages are imported.</summary>
    /// <param name="DeletedRecordIds">The ids of the deleted Kinto records.</param>
    /// <param name="OutdatedRecordsByKey">
    /// Records that were skipped because the stored dossier is newer, by dossier key. Kinto can hold several records
    /// for one dossier. If the newer record was deleted, the skipped one replaces it.
    /// </param>
    private sealed record SyncRun(
        DossierMapping Mapping,
        HashSet<string> DeletedRecordIds,
        ConcurrentDictionary<string, Dossier> OutdatedRecordsByKey
    )
    {
        /// <summary>The timestamp of the last record read. It is the cursor if a proxy drops the ETag.</summary>
        public DateTimeOffset? NewestModified { get; set; }

        public bool HasSkipped { get; set; }

        public HashSet<string> UnreadableRecordIds { get; } = [];
    }
}
