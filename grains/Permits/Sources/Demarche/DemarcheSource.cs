namespace Actors.Permits;

/// <summary>Synchronizes the dossiers of one procedure from the GraphQL API v2 of démarche numérique.</summary>
internal sealed class DemarcheSource(
    DemarcheConnection connection,
    DemarcheClient client,
    DemarcheDossierWriter writer,
    TimeProvider time
) : IDossierSource
{
    /// <summary>Covers long transactions in the source, and differences between the clocks of its servers.</summary>
    private static readonly TimeSpan s_overlap = TimeSpan.FromHours(1);

    /// <summary>The kinds of fields that have no value as text.</summary>
    private static readonly HashSet<string> s_fieldTypesWithoutText =
    [
        "CarteChampDescriptor",
        "ExplicationChampDescriptor",
        "HeaderSectionChampDescriptor",
        "PieceJustificativeChampDescriptor",
        "RepetitionChampDescriptor",
        "TitreIdentiteChampDescriptor",
    ];

    public string Identity => connection.ToString();

    public async Task<SyncResult> SyncAsync(
        SourceCursor cursor,
        DossierMapping mapping,
        CancellationToken cancellationToken
    )
    {
        var origin = DossierOrigin.Compute(this);

        // Read the lists in the order in which a dossier passes through them, so that one that moves is not missed. A
        // dossier that is restored from the bin gets a new time of modification, so it is read again.
        var changes = await ReadListAsync(DemarcheList.Dossiers, cursor.Changes, SaveAsync, cancellationToken);
        var pending = await ReadListAsync(
            DemarcheList.PendingDeletions,
            cursor.PendingDeletions,
            DeleteAsync,
            cancellationToken
        );
        var deletions = await ReadListAsync(DemarcheList.Deletions, cursor.Deletions, DeleteAsync, cancellationToken);
        return new SyncResult(
            changes.Changed + pending.Changed + deletions.Changed,
            new SourceCursor(changes.Next, pending.Next, deletions.Next),
            changes.Unreadable + pending.Unreadable + deletions.Unreadable
        )
        {
            UnreadNumbers = [.. changes.UnreadNumbers, .. pending.UnreadNumbers, .. deletions.UnreadNumbers],
        };

        Task<long> SaveAsync(IEnumerable<LenientJsonValue> items, DateTimeOffset requestedAt) =>
            writer.SaveAsync(items.Select(ToRecord), mapping, origin, requestedAt, cancellationToken);

        Task<long> DeleteAsync(IEnumerable<LenientJsonValue> items, DateTimeOffset _) =>
            writer.DeleteAsync(
                [.. items.Where(item => !OutlivesDeletion(item)).Select(GetKey)],
                expiredKeys: items.Where(HasExpired).Select(GetKey).ToHashSet(StringComparer.Ordinal),
                cancellationToken
            );
    }

    public async Task<SourceSample> ReadSampleAsync(CancellationToken cancellationToken)
    {
        var response = await client.GetSampleAsync(cancellationToken);
        var dossiers = response.GetPage(DemarcheList.Dossiers).Items.OfType<LenientJsonValue>();
        var revision = response.Procedure["activeRevision"];
        var fields = ApplicantFields
            .All.Concat(ListFields(revision["champDescriptors"], FieldSection.Form))
            .Concat(ListFields(revision["annotationDescriptors"], FieldSection.Annotations));
        return new SourceSample(
            response.Procedure["title"].GetText(),
            [.. fields.Take(SourceSample.MaxFields)],
            [.. dossiers.Take(SourceSample.MaxRecords).Select(ToRecord)]
        );
    }

    private static IEnumerable<FieldReference> ListFields(LenientJsonValue descriptors, FieldSection section) =>
        descriptors
            .GetItems()
            .Where(item => !s_fieldTypesWithoutText.Contains(item["__typename"].GetText() ?? ""))
            .Select(item => new FieldReference(section, item["label"].GetText() ?? "", item["id"].GetText()));

    /// <summary>The end of the source's retention period is no decision about a permit, so ours applies.</summary>
    private static bool OutlivesDeletion(LenientJsonValue deletion) =>
        deletion["state"].GetText() is "accepte" && HasExpired(deletion);

    private static bool HasExpired(LenientJsonValue deletion) =>
        deletion["reason"].GetText() is "expired" or "user_expired";

    private JsonElement ToRecord(LenientJsonValue dossier) => DemarcheRecords.Convert(dossier, connection);

    private string GetKey(LenientJsonValue dossier) => connection.GetDossierKey(dossier["number"].GetNumber() ?? 0);

    /// <param name="apply">Applies the items of a page, given the time of its request, and counts the changes.</param>
    private async Task<ListResult> ReadListAsync(
        DemarcheList list,
        DateTimeOffset? since,
        Func<IEnumerable<LenientJsonValue>, DateTimeOffset, Task<long>> apply,
        CancellationToken cancellationToken
    )
    {
        var guard = new PagingGuard(RunError.DemarcheInvalidResponse);
        var changed = 0L;
        var unreadable = 0;
        var unreadNumbers = new List<long>();
        DateTimeOffset? newest = null;
        DateTimeOffset? sourceTime = null;
        string? after = null;
        while (true)
        {
            var requestedAt = time.GetUtcNow();
            var page = await client.GetPageAsync(list, since ?? DateTimeOffset.UnixEpoch, after, cancellationToken);
            sourceTime ??= page.SourceTime;
            if (sourceTime < since)
            {
                // The source's clock was set back, so its latest changes can have any time.
                return await ReadListAsync(list, since: null, apply, cancellationToken);
            }

            unreadNumbers.AddRange(await IdentifyUnreadAsync(list, page, since, after, cancellationToken));
            changed += await apply(page.Items.OfType<LenientJsonValue>(), requestedAt);
            foreach (var item in page.Items)
            {
                if (item is not { } readable)
                {
                    unreadable++;
                }
                else if (unreadable == 0)
                {
                    // The cursor stops before an unreadable item, so that the item is requested again.
                    newest = readable[list.TimeField].GetTime(TimeZoneInfo.Utc) ?? newest;
                }
            }

            if (page.Next is null)
            {
                var next = newest is { } last ? SourceCursor.GetNext(last, sourceTime, s_overlap) : since;
                return new ListResult(changed, unreadable, unreadNumbers, next);
            }

            guard.Visit(page.Next);
            after = page.Next;
        }
    }

    /// <summary>Returns the numbers of a page's unreadable items, as far as they are certain.</summary>
    private async Task<long[]> IdentifyUnreadAsync(
        DemarcheList list,
        DemarchePage page,
        DateTimeOffset? since,
        string? after,
        CancellationToken cancellationToken
    )
    {
        var known = page.ListUnreadNumbers();
        if (known.Length == page.UnreadableCount || list != DemarcheList.Dossiers)
        {
            return known;
        }

        // An error in a required field makes the whole item null, so the page is requested again for its numbers.
        var numbered = await client.GetPageAsync(
            list with
            {
                Query = DemarcheQueries.DossierNumbers,
            },
            since ?? DateTimeOffset.UnixEpoch,
            after,
            cancellationToken
        );
        var unread = (page with { Numbers = numbered.Numbers }).ListUnreadNumbers();
        return unread.Length == page.UnreadableCount ? unread : known;
    }

    private sealed record ListResult(long Changed, int Unreadable, List<long> UnreadNumbers, DateTimeOffset? Next);
}
