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
        var publication = DemarchePublication.Unknown;
        var hasTestDossiers = false;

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

        // Only a reading from the start shows that a stored dossier is in none of the lists.
        var destroyed = 0L;
        if (cursor == SourceCursor.Start && publication.PublishedAt is { } publishedAt)
        {
            var listed = changes.Numbers.Concat(pending.Numbers).Concat(deletions.Numbers);
            var keys = listed.Select(connection.GetDossierKey);
            destroyed = await writer.DeleteUnlistedAsync(origin, publishedAt, keys, cancellationToken);
        }

        return new SyncResult(
            changes.Changed + pending.Changed + deletions.Changed + destroyed,
            new SourceCursor(changes.Next, pending.Next, deletions.Next),
            changes.Unreadable + pending.Unreadable + deletions.Unreadable
        )
        {
            UnreadNumbers = [.. changes.UnreadNumbers, .. pending.UnreadNumbers, .. deletions.UnreadNumbers],
            HasTestDossiers = hasTestDossiers,
        };

        async Task<long> SaveAsync(DemarchePage page, DateTimeOffset requestedAt)
        {
            publication = page.Publication;
            var byIsTest = page.Items.OfType<LenientJsonValue>().ToLookup(publication.IsTest);
            hasTestDossiers |= byIsTest.Contains(true);
            var tests = byIsTest[true].Select(item => (GetKey(item), DossierRemovalKind.Deleted));
            return await writer.SaveAsync(
                    byIsTest[false].Select(ToRecord),
                    mapping,
                    origin,
                    requestedAt,
                    cancellationToken
                ) + await writer.RemoveAsync([.. tests], cancellationToken);
        }

        Task<long> DeleteAsync(DemarchePage page, DateTimeOffset _)
        {
            var deleted = page.Items.OfType<LenientJsonValue>().Where(item => !OutlivesDeletion(item));
            return writer.RemoveAsync([.. deleted.Select(item => (GetKey(item), GetKind(item)))], cancellationToken);
        }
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

    /// <summary>Only a deletion by staff corrects a mistake. After any other, past figures keep the dossier.</summary>
    private static DossierRemovalKind GetKind(LenientJsonValue deletion) =>
        (deletion["reason"].GetText(), deletion["state"].GetText()) switch
        {
            _ when HasExpired(deletion) => DossierRemovalKind.Expired,
            ("user_request" or "user_removed", "en_construction") => DossierRemovalKind.Abandoned,
            _ => DossierRemovalKind.Deleted,
        };

    private JsonElement ToRecord(LenientJsonValue dossier) => DemarcheRecords.Convert(dossier, connection);

    private string GetKey(LenientJsonValue dossier) => connection.GetDossierKey(dossier["number"].GetNumber() ?? 0);

    /// <param name="apply">Applies a page, given the time of its request, and counts the changes.</param>
    private async Task<ListResult> ReadListAsync(
        DemarcheList list,
        DateTimeOffset? since,
        Func<DemarchePage, DateTimeOffset, Task<long>> apply,
        CancellationToken cancellationToken
    )
    {
        var guard = new PagingGuard(RunError.DemarcheInvalidResponse);
        var changed = 0L;
        var unreadable = 0;
        var unreadNumbers = new List<long>();
        var numbers = new List<long>();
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
            changed += await apply(page, requestedAt);
            numbers.AddRange(page.Numbers);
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
                return new ListResult(changed, unreadable, unreadNumbers, [.. numbers, .. unreadNumbers], next);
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

    /// <param name="Numbers">The numbers of all listed dossiers, as far as they are known.</param>
    private sealed record ListResult(
        long Changed,
        int Unreadable,
        List<long> UnreadNumbers,
        List<long> Numbers,
        DateTimeOffset? Next
    );
}
