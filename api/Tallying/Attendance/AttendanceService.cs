namespace Actors.Api.Tallying;

/// <summary>
/// Staff operations on a campaign's attendees: searching, counting, undoing scans and replacing lost certificates.
/// </summary>
internal sealed class AttendanceService(
    IGrainFactory grains,
    AttendanceStore store,
    AttendanceIndex index,
    AttendanceExportLimiter exportLimiter,
    CertificateStore certificates,
    CertificateSecrets secrets,
    PollCache cache,
    AuditTrail audit,
    TimeProvider time,
    IOptions<TallyingOptions> options,
    PublicOptions organisation
)
{
    private static readonly TimeSpan s_catchUpRetryDelay = TimeSpan.FromMilliseconds(100);

    public static IReadOnlyList<string> StatusFilters { get; } =
    ["expected", AttendanceStore.EverCheckedInFilter, "inside", "left", "revoked"];

    /// <summary>
    /// Searches attendees by their certificate's UUID, data (the fields in the QR code) or metadata (the fields stored
    /// only on the server). Callers with the <c>tally.write</c> scope can also search by short code.
    /// </summary>
    /// <param name="status">One of <see cref="StatusFilters"/>, or null or empty for all attendees.</param>
    public async Task<ListPage<AttendeeLine>> ListCertificatesAsync(
        Caller caller,
        string slug,
        ListQuery query,
        string? status,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(Scopes.TallyRead);
        await EnsureCampaignExistsAsync(slug);
        status = status is "" ? null : status;
        if (status is not null && !StatusFilters.Contains(status))
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("'status' must be one of: {values}.", string.Join(", ", StatusFilters))
            );
        }

        var exact = await FindExactMatchAsync(caller, slug, query.Search, cancellationToken);
        query = exact is null ? query : query with { Search = null };
        await audit.AddAccessAsync(caller, slug);
        return await ReadCachedAsync(
            caller,
            slug,
            (query, status, exact),
            cancel => store.ListAsync(slug, query, status, exact, cancel),
            cancellationToken
        );
    }

    public Task<Attendance> GetAttendanceAsync(Caller caller, string slug, CancellationToken cancellationToken) =>
        ReadCachedAsync(caller, slug, key: null, cancel => store.GetAttendanceAsync(slug, cancel), cancellationToken);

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
        caller.EnsureScope(Scopes.TallyRead);
        await EnsureCampaignExistsAsync(slug);
        return
        [
            .. (await store.ListMetadataNamesAsync(slug, cancellationToken)).Take(SaveCampaign.MaxGatesOrMetadataKeys),
        ];
    }

    /// <summary>Prepares the attendance export. It is audited because it contains personal data.</summary>
    /// <returns>A file that the caller must dispose.</returns>
    public async Task<AttendanceFile> ExportAttendanceAsync(
        Caller caller,
        string slug,
        Language language,
        CancellationToken cancellationToken
    )
    {
        AttendanceFile? file = null;
        try
        {
            return await audit.DoAsync(caller, Scopes.TallyRead, slug, async () =>
            {
                await EnsureCampaignExistsAsync(slug);
                await WaitForCurrentListsAsync(slug, options.Value.AttendeeListTimeout, cancellationToken);
                file = await AttendanceFile.CreateAsync(
                    store,
                    exportLimiter,
                    slug,
                    organisation.Zone,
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
        caller.EnsureScope(Scopes.TallyRead);
        var person = await GetAttendeeOrThrowAsync(slug, uuid, cancellationToken);
        await audit.AddAccessAsync(caller, slug, $"{person.Certificate.Id}");
        return person;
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
        var undone = person.GetUndoneEventIds();
        var moved = person.GetMovedEventIds();
        var undoable = person.UndoableScan?.EventId;
        return person
            .Rows.Where(row => row.Scan.Campaign == slug && !IsPartOfMove(row.Scan))
            .Reverse()
            .Page(query, row => $"{row.Scan.ReaderName} {row.Scan.Gate}")
            .Select(ToScanLine);

        bool IsPartOfMove(Scan scan) =>
            scan is { Type: TallyEventType.Undo, RelatedEventId: { } entry } && moved.Contains(entry);

        ScanLine ToScanLine(TallyRow row)
        {
            var scan = row.Scan;
            var isMoved = scan is { Type: TallyEventType.Seen, RelatedEventId: not null };
            var type = isMoved ? "moved" : WireNames.Format(scan.Type);
            var reader = isMoved ? "" : scan.ReaderName;
            return new(
                scan.EventId,
                row.Certificate,
                scan.Time,
                scan.ReceivedAt,
                type,
                WireNames.Format(row.Decision.Outcome),
                reader,
                scan.Gate,
                scan.Offline,
                undone.Contains(scan.EventId),
                scan.EventId == undoable
            );
        }
    }

    /// <summary>Undoes an attendee's last entry or exit. Returns false if the scan was already undone.</summary>
    public Task<bool> UndoScanAsync(Caller caller, string slug, string uuid, string eventId) =>
        audit.DoAsync(caller, Scopes.TallyWrite, eventId, async () =>
        {
            var person = await GetAttendeeOrThrowAsync(slug, uuid, CancellationToken.None);
            if (
                !Uuids.TryParse(eventId, out var id)
                || person.Rows.FirstOrDefault(row => row.Scan.EventId == id) is not { } target
            )
            {
                throw new ProblemException(TallyProblems.ScanUnknown);
            }

            if (person.GetUndoneEventIds().Contains(id))
            {
                return false;
            }

            if (person.UndoableScan?.EventId != id)
            {
                throw new ProblemException(TallyProblems.ScanNotLast);
            }

            await grains.GetAttendeeGrain(target.Certificate).UndoAsync(Guid.NewGuid(), target.Scan);
            cache.Invalidate(caller);
            return true;
        });

    /// <summary>
    /// Revokes a certificate and creates a replacement with the same content. The operation is idempotent: a retry
    /// returns the same UUID.
    /// </summary>
    public Task<Guid> ReplaceCertificateAsync(Caller caller, string slug, string uuid) =>
        audit.DoAsync(caller, Scopes.TallyWrite, uuid, async () =>
        {
            await EnsureCampaignExistsAsync(slug);
            if (
                !Uuids.TryParse(uuid, out var id)
                || await grains.GetAttendeeGrain(id).ReplaceAsync(slug) is not { } replacement
            )
            {
                throw new ProblemException(TallyProblems.CertificateUnknown);
            }

            cache.Invalidate(caller);
            return replacement;
        });

    /// <summary>Returns the certificate whose UUID or short code equals the search text, or null.</summary>
    private async Task<Guid?> FindExactMatchAsync(
        Caller caller,
        string slug,
        string? search,
        CancellationToken cancellationToken
    )
    {
        if (Uuids.TryParse(search?.Trim(), out var id) && (await certificates.FindAsync(id)).Content is not null)
        {
            return id;
        }

        if (!caller.HasScope(Scopes.TallyWrite) || !ShortCode.TryParse(search, out var code))
        {
            return null;
        }

        var matches = await certificates.FindByCodeAsync(slug, code, cancellationToken);
        return matches is [var match] ? match : null;
    }

    private async Task<T> ReadCachedAsync<T>(
        Caller caller,
        string slug,
        object? key,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(Scopes.TallyRead);
        await EnsureCampaignExistsAsync(slug);

        // A console page makes one attempt per poll. Meanwhile, it shows that the list is being updated.
        var timeout = caller.IsConsole ? TimeSpan.Zero : options.Value.AttendeeListTimeout;
        return await cache.ReadAsync(
            caller,
            (slug, key),
            async cancel =>
            {
                await WaitForCurrentListsAsync(slug, timeout, cancel);
                return await read(cancel);
            },
            cancellationToken
        );
    }

    /// <summary>
    /// Waits until the lists of attendees and conflicts are up to date. Each attempt indexes a bounded part of the
    /// backlog, unless the background job is already doing so. There is one attempt even if the timeout is zero.
    /// </summary>
    /// <exception cref="ProblemException">The lists are still incomplete after the timeout.</exception>
    private async Task WaitForCurrentListsAsync(string slug, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        while (!await index.TryCatchUpAsync(slug, options.Value.LateAfter, cancellationToken))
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

    /// <exception cref="ProblemException">The campaign does not exist.</exception>
    private async Task EnsureCampaignExistsAsync(string slug)
    {
        // Only an existing campaign has a secret. Secrets are cached, so this check rarely calls the campaign grain.
        if (!TextRules.IsSlug(slug) || await secrets.FindAsync(slug) is null)
        {
            throw new ProblemException(TallyProblems.CampaignUnknown);
        }
    }
}
