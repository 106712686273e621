using Actors.Privacy;

namespace Actors.Api.Tallying;

/// <summary>
/// Staff operations on a campaign's attendees: searching, counting, exporting and undoing scans.
/// </summary>
internal sealed class AttendanceService(
    IGrainFactory grains,
    AttendanceStore store,
    CampaignOverviewStore overviews,
    AttendanceIndex index,
    AttendanceExportLimiter exportLimiter,
    ActionLimiter actions,
    CertificateStore certificates,
    BarcodeStore barcodes,
    CertificateSecrets secrets,
    PollCache cache,
    AuditTrail audit,
    TimeProvider time,
    IOptions<TallyingOptions> options,
    RetentionPeriods retention,
    EntryRulesLookup rules
)
{
    private const int FeedLength = 8;

    private static readonly TimeSpan s_catchUpRetryDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_largeCatchUpLifetime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_largeListCountLifetime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_largeTotalsLifetime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_largeDayTotalsLifetime = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Searches attendees by their certificate's UUID, data (the fields in the QR code) or metadata (the fields stored
    /// only on the server). Callers with the <c>tally.write</c> scope can also search by short code or barcode.
    /// </summary>
    public async Task<ListPage<AttendeeLine>> ListCertificatesAsync(
        Caller caller,
        string slug,
        ListQuery query,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    )
    {
        var filter = await CreateFilterAsync(caller, slug, filters);
        var includeCodes = caller.HasScope(TallyScopes.Write, slug);
        var exact = await FindExactMatchAsync(slug, query.Search, includeCodes, cancellationToken);
        query = exact is null ? query : query with { Search = null };
        await audit.AddAccessAsync(caller, slug);
        if (await FindReplacedAsync(slug, exact, cancellationToken) is { } replaced)
        {
            return new([replaced], Total: 1);
        }

        return await ReadCachedAsync(
            caller,
            slug,
            (query, filters, exact),
            getLifetime: null,
            cancel => store.ListAsync(slug, query, filter, exact, cancel),
            cancellationToken
        );
    }

    /// <summary>Like <see cref="ListCertificatesAsync"/>, but with more details, and by surname by default.</summary>
    public async Task<ListPage<AttendeeListItem>> ListWithDetailsAsync(
        Caller caller,
        string slug,
        ListQuery query,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    )
    {
        query = query with { Sort = query.Sort ?? AttendanceStore.SurnameSort };
        var page = await ListCertificatesAsync(caller, slug, query, filters, cancellationToken);
        return await cache.ReadAsync(caller, page, cancel => store.AddDetailsAsync(page, cancel), cancellationToken);
    }

    /// <summary>Counts the attendees by status. List them first, because that brings the index up to date.</summary>
    /// <param name="filters">The zone, day and ticket type. The status is ignored.</param>
    /// <param name="isLargeList">Whether to accept counts that are up to 30 seconds old, to limit the load.</param>
    public async Task<AttendeeStatusCounts> CountByStatusAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        bool isLargeList,
        CancellationToken cancellationToken
    )
    {
        filters = filters with { Status = null };
        var filter = await CreateFilterAsync(caller, slug, filters);
        var key = (slug, filters, isLargeList);
        return isLargeList
            ? await cache.ReadAsync(caller, key, s_largeListCountLifetime, CountAsync, cancellationToken)
            : await cache.ReadAsync(caller, key, CountAsync, cancellationToken);

        Task<AttendeeStatusCounts> CountAsync(CancellationToken cancel) =>
            store.CountByStatusAsync(slug, filter, cancel);
    }

    /// <summary>
    /// Finds attendees by a whole code, email address or ticket number, or else by parts of their name. Other fields
    /// are not searched, because a match would reveal them. <see cref="DeskService"/> limits and audits these calls.
    /// </summary>
    public async Task<ListPage<AttendeeLine>> FindByIdentityAsync(
        Caller caller,
        string slug,
        string search,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Desk, slug);
        await grains.GetCampaignOrThrowAsync(slug);
        await WaitForCurrentListsAsync(slug, options.Value.AttendeeListTimeout, cancellationToken);

        var everybody = new AttendeeFilter(await rules.GetCurrentAsync(slug), time.GetUtcNow());
        var query = new ListQuery(Limit: limit);
        var exact = await FindExactMatchAsync(slug, search, includeCodes: true, cancellationToken);
        if (await FindReplacedAsync(slug, exact, cancellationToken) is { } replaced)
        {
            return new([replaced], Total: 1);
        }

        var filter = exact is null ? everybody with { EmailOrReference = search } : everybody;
        var matches = await store.ListAsync(slug, query, filter, exact, cancellationToken);
        if (matches.Total > 0)
        {
            return matches;
        }

        var byName = everybody with { SearchesNamesOnly = true };
        query = query with { Search = search };
        return await store.ListAsync(slug, query, byName, certificate: null, cancellationToken);
    }

    /// <summary>Returns the totals and the arrivals, without the breakdown.</summary>
    public Task<Attendance> GetAttendanceAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    ) =>
        ReadFilteredAsync<Attendance>(
            caller,
            slug,
            filters,
            totals =>
                PollLifetimes.GetLifetime(
                    totals.People,
                    string.IsNullOrEmpty(filters.Day) ? s_largeTotalsLifetime : s_largeDayTotalsLifetime
                ),
            (filter, cancel) => store.GetAttendanceAsync(slug, filter, cancel),
            cancellationToken
        );

    /// <summary>Returns the attendance by zone, day and ticket type.</summary>
    public Task<IReadOnlyList<AttendanceCount>> GetBreakdownAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    ) =>
        ReadFilteredAsync(
            caller,
            slug,
            filters,
            getLifetime: null,
            (filter, cancel) => store.GetBreakdownAsync(slug, filter, cancel),
            cancellationToken
        );

    /// <summary>Returns the attendance of each ticket type, largest first.</summary>
    public Task<IReadOnlyList<TicketTypeCount>> CountByTypeAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    ) =>
        ReadFilteredAsync<IReadOnlyList<TicketTypeCount>>(
            caller,
            slug,
            filters,
            counts => PollLifetimes.GetLifetime(counts.Sum(count => count.Expected), s_largeListCountLifetime),
            (filter, cancel) => overviews.CountByTypeAsync(slug, filter, cancel),
            cancellationToken
        );

    /// <summary>Returns the latest scans, newest first. It works even while the attendee list is behind.</summary>
    public async Task<IReadOnlyList<LatestScan>> ListLatestScansAsync(
        Caller caller,
        string slug,
        bool refusedOnly,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        await grains.GetCampaignOrThrowAsync(slug);
        var scans = await cache.ReadAsync(
            caller,
            (slug, refusedOnly),
            cancel => overviews.ListLatestScansAsync(slug, refusedOnly, FeedLength, cancel),
            cancellationToken
        );
        await audit.AddAccessAsync(caller, slug);
        return scans;
    }

    public async Task<ListPage<OpenConflict>> ListOpenConflictsAsync(
        Caller caller,
        string slug,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var conflicts = await ReadCachedAsync(
            caller,
            slug,
            query,
            getLifetime: null,
            cancel => store.ListConflictsAsync(slug, query, cancel),
            cancellationToken
        );
        await audit.AddAccessAsync(caller, slug);
        return conflicts;
    }

    /// <summary>
    /// Lists the metadata keys that the campaign's certificates use. Staff choose from this list which keys readers may
    /// see.
    /// </summary>
    public async Task<IReadOnlyList<string>> ListMetadataNamesAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        await grains.GetCampaignOrThrowAsync(slug);
        return
        [
            .. (await store.ListMetadataNamesAsync(slug, cancellationToken)).Take(SaveCampaign.MaxGatesOrMetadataKeys),
        ];
    }

    /// <summary>Prepares the attendance export. It is audited because it contains personal data.</summary>
    /// <param name="filters">Without a status, the export lists the attendees who came.</param>
    /// <returns>A file that the caller must dispose.</returns>
    public async Task<AttendanceFile> ExportAttendanceAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        Language language,
        CancellationToken cancellationToken
    )
    {
        AttendanceFile? file = null;
        try
        {
            return await audit.DoForCampaignAsync(caller, TallyScopes.Read, slug, slug, async () =>
            {
                var filter = await CreateFilterAsync(caller, slug, filters, AttendeeStatuses.Came);
                await actions.CountExportAsync(caller, cancellationToken);
                await WaitForCurrentListsAsync(slug, options.Value.AttendeeListTimeout, cancellationToken);
                file = await AttendanceFile.CreateAsync(
                    store,
                    exportLimiter,
                    caller,
                    slug,
                    filter,
                    language,
                    cancellationToken
                );
                return file;
            });
        }
        catch
        {
            // Writing the audit event can fail after the file was created. Its lease would then never be released.
            file?.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Returns the attendee who holds a certificate. If the certificate was replaced, the result has the attendee's
    /// current certificate.
    /// </summary>
    public async Task<Attendee> GetAttendeeAsync(
        Caller caller,
        string slug,
        string uuid,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        var person = await GetAttendeeOrThrowAsync(slug, uuid, cancellationToken);
        await audit.AddAccessAsync(caller, slug, $"{person.Certificate.Id}");
        return person;
    }

    /// <summary>Returns the name of the reader that added a walk-in, or null for any other certificate.</summary>
    public async Task<string?> FindWalkInReaderNameAsync(
        Caller caller,
        string slug,
        Guid certificate,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        return await store.FindWalkInReaderNameAsync(slug, certificate, cancellationToken);
    }

    /// <summary>Returns whether the last ticket email to an attendee's current address failed.</summary>
    public Task<bool> IsEmailUndeliveredAsync(Caller caller, Attendee attendee, CancellationToken cancellationToken)
    {
        caller.EnsureScope(TallyScopes.Read, attendee.Certificate.Campaign);
        return store.IsEmailUndeliveredAsync(attendee.Certificate.Id, cancellationToken);
    }

    /// <summary>Lists an attendee's scans, newest first.</summary>
    public async Task<ListPage<ScanLine>> ListScansAsync(
        Caller caller,
        string slug,
        string uuid,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var person = await GetAttendeeAsync(caller, slug, uuid, cancellationToken);
        var period = await retention.GetScanLogPeriodAsync(cancellationToken);
        return person
            .Rows.Where(row => row.Scan.Campaign == slug && !IsBookkeeping(row, person.History))
            .Reverse()
            .Page(query, row => $"{row.Scan.ReaderName} {row.Scan.Gate}")
            .Select(row => ToScanLine(row, person.History, period));
    }

    /// <summary>
    /// Undoes one of an attendee's entries or exits. If it was moved to a replacement certificate, undoes the copy.
    /// </summary>
    /// <returns>False if the scan was already undone.</returns>
    public Task<bool> UndoScanAsync(Caller caller, string slug, string uuid, string eventId) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Write, slug, eventId, async () =>
        {
            var history = (await GetAttendeeOrThrowAsync(slug, uuid, CancellationToken.None)).History;
            if (!Uuids.TryParse(eventId, out var id) || history.FindCurrentRow(id) is not { } target)
            {
                throw new ProblemException(TallyProblems.ScanUnknown);
            }

            if (history.IsUndone(target.Scan))
            {
                return false;
            }

            if (!CanUndo(target.Scan, history, await retention.GetScanLogPeriodAsync(CancellationToken.None)))
            {
                throw new ProblemException(TallyProblems.ScanNotUndoable);
            }

            await grains.EnsureCampaignIsOpenAsync(slug);
            await grains.GetAttendeeGrain(target.Certificate).UndoAsync(Guid.NewGuid(), target.Scan);
            cache.Invalidate(caller);
            return true;
        });

    /// <summary>
    /// Returns whether a row only records a block, or removes a passage that was moved to a replacement.
    /// </summary>
    private static bool IsBookkeeping(TallyRow row, AttendeeHistory history) =>
        row.Scan switch
        {
            { Type: TallyEventType.Undo, RelatedEventId: { } target } => history.IsMoved(target),
            { Type: TallyEventType.Revoked } => !row.IsRevocation,
            _ => false,
        };

    private ScanLine ToScanLine(TallyRow row, AttendeeHistory history, TimeSpan retentionPeriod)
    {
        var scan = row.Scan;
        var isCopy = AttendeeHistory.IsCopy(scan);
        return new ScanLine(
            scan.EventId,
            row.Certificate,
            scan.Time,
            scan.ReceivedAt,
            isCopy ? "moved" : WireNames.Format(scan.Type),
            ScanOutcomes.Format(row.Summary),
            isCopy ? "" : scan.ReaderName,
            scan.Gate,
            scan.Offline,
            history.IsUndone(scan),
            CanUndo(scan, history, retentionPeriod),
            scan.ZoneId,
            scan.Answer is { } answer ? WireNames.Format(answer) : null,
            scan.Override?.Select(refusal => WireNames.Format(refusal)).ToList()
        )
        {
            Effect = row.Decision.Effect,
        };
    }

    /// <remarks>The certificate grain rejects the undo of a scan that retention may already have affected.</remarks>
    private bool CanUndo(Scan scan, AttendeeHistory history, TimeSpan retentionPeriod) =>
        history.IsLive(scan) && time.GetUtcNow() - scan.ReceivedAt < retentionPeriod;

    /// <summary>Checks the caller's scope and the campaign, and validates the filters against its rules.</summary>
    private async Task<AttendeeFilter> CreateFilterAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        string defaultStatus = AttendeeStatuses.All
    )
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        await grains.GetCampaignOrThrowAsync(slug);
        return filters.ToFilter(await rules.GetCurrentAsync(slug), time.GetUtcNow(), defaultStatus);
    }

    /// <summary>Returns the certificate whose UUID, short code or barcode equals the search text, or null.</summary>
    /// <remarks>Codes are credentials, so a caller who can only read must not be able to test guesses.</remarks>
    private async Task<Guid?> FindExactMatchAsync(
        string slug,
        string? search,
        bool includeCodes,
        CancellationToken cancellationToken
    )
    {
        if (Uuids.TryParse(search?.Trim(), out var id) && (await certificates.FindAsync(id)).Content is not null)
        {
            return id;
        }

        if (search is null || !includeCodes)
        {
            return null;
        }

        if (
            ShortCode.TryParse(search, out var code)
            && await certificates.FindByCodeAsync(slug, code, cancellationToken) is [var match]
        )
        {
            return match;
        }

        return Barcodes.IsValid(search) && await secrets.FindAsync(slug) is { } secret
            ? await barcodes.FindOwnerAsync(slug, secret.HashBarcode(search), cancellationToken)
            : null;
    }

    /// <summary>Describes a replaced certificate, which the attendee list lacks. Returns null for any other.</summary>
    /// <remarks>Its codes must not find the replacement, because their finder would be taken for the attendee.</remarks>
    private async Task<AttendeeLine?> FindReplacedAsync(string slug, Guid? match, CancellationToken cancellationToken)
    {
        if (match is not { } id || !await store.IsReplacedAsync(id, cancellationToken))
        {
            return null;
        }

        var certificate = (await certificates.FindAsync(id)).Content;
        if (certificate?.Campaign != slug)
        {
            return null;
        }

        var attendee = new Attendee(certificate, Rows: []);
        return new AttendeeLine(
            id,
            attendee.Name,
            attendee.Email,
            attendee.Reference,
            AttendeeStatuses.Revoked,
            FirstEntry: null,
            Gate: null,
            certificate.Type,
            certificate.Blocked,
            WalkInReaderName: null,
            certificate.Erased
        );
    }

    private async Task<T> ReadFilteredAsync<T>(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        Func<T, TimeSpan>? getLifetime,
        Func<AttendeeFilter, CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        var filter = await CreateFilterAsync(caller, slug, filters);
        return await ReadCachedAsync(
            caller,
            slug,
            filters,
            getLifetime,
            cancel => read(filter, cancel),
            cancellationToken
        );
    }

    private async Task<T> ReadCachedAsync<T>(
        Caller caller,
        string slug,
        object? key,
        Func<T, TimeSpan>? getLifetime,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        await grains.GetCampaignOrThrowAsync(slug);
        return await cache.ReadAsync(
            caller,
            (slug, key),
            getLifetime,
            async cancel =>
            {
                await (
                    caller.IsConsole
                        ? CatchUpForConsoleAsync(caller, slug, cancel)
                        : WaitForCurrentListsAsync(slug, options.Value.AttendeeListTimeout, cancel)
                );
                return await read(cancel);
            },
            cancellationToken
        );
    }

    /// <summary>
    /// Makes one attempt to bring the lists up to date. If it fails, the page says that the list is being updated.
    /// </summary>
    /// <remarks>
    /// Each attempt is a write that scans must wait for. In a large event, all console queries therefore share one
    /// attempt for a while, and rely on the background job in between. A console user's change ends the sharing.
    /// </remarks>
    private async Task CatchUpForConsoleAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        var isLarge = await cache.ReadAsync(
            caller,
            (slug, nameof(store.HasMoreThanAsync)),
            cancel => store.HasMoreThanAsync(slug, PollLifetimes.LargeEventSize, cancel),
            cancellationToken
        );
        await (
            isLarge
                ? cache.ReadAsync(
                    caller,
                    (slug, nameof(index.TryCatchUpAsync)),
                    s_largeCatchUpLifetime,
                    CatchUpAsync,
                    cancellationToken
                )
                : CatchUpAsync(cancellationToken)
        );

        async Task<bool> CatchUpAsync(CancellationToken cancel)
        {
            await WaitForCurrentListsAsync(slug, TimeSpan.Zero, cancel);
            return true;
        }
    }

    /// <summary>
    /// Waits until the lists of attendees and conflicts are up to date. Each attempt indexes a bounded part of the
    /// backlog, unless the background job is already doing so. There is one attempt even if the timeout is zero.
    /// </summary>
    /// <exception cref="ProblemException">The lists are still incomplete after the timeout.</exception>
    private async Task WaitForCurrentListsAsync(string slug, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        while (!await index.TryCatchUpAsync(slug, cancellationToken))
        {
            if (time.GetElapsedTime(startedAt) >= timeout)
            {
                throw new ProblemException(TallyProblems.AttendeeListUpdating);
            }

            await Task.Delay(s_catchUpRetryDelay, time, cancellationToken);
        }
    }

    private async Task<Attendee> GetAttendeeOrThrowAsync(string slug, string uuid, CancellationToken cancellationToken)
    {
        if (Uuids.TryParse(uuid, out var id) && await store.FindAsync(slug, [id], cancellationToken) is [var person])
        {
            return person;
        }

        throw new ProblemException(TallyProblems.CertificateUnknown);
    }
}
