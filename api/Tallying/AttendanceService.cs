namespace Actors.Api.Tallying;

/// <summary>What the staff do with a campaign's people: find them, count them, correct their scans, replace their codes.</summary>
internal sealed class AttendanceService(
    IGrainFactory grains,
    AttendanceStore store,
    AttendanceIndex index,
    CertificateStore certificates,
    CertificateSecrets secrets,
    PollCache cache,
    AuditTrail audit,
    IOptions<TallyingOptions> options,
    PublicOptions organisation,
    TimeProvider time
)
{
    public static IReadOnlyList<string> Filters { get; } =
    ["expected", AttendanceStore.Came, "inside", "left", "revoked"];

    /// <summary>Searches data and metadata, or finds a uuid. A short code is found only for those who may see codes.</summary>
    /// <param name="status">One of <see cref="Filters"/>; null or empty for everybody.</param>
    public async Task<ListPage<AttendeeLine>> ListCertificatesAsync(
        Caller caller,
        string slug,
        ListQuery query,
        string? status,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.TallyRead);
        await SecretOfAsync(slug);
        status = status is "" ? null : status;
        if (status is not null && !Filters.Contains(status))
        {
            throw new ProblemException(Problem.Invalid, $"'status' is none of {string.Join(", ", Filters)}.");
        }

        Guid? exact =
            Uuids.TryParse(query.Search?.Trim(), out var id) && (await certificates.FindAsync(id)).State is not null
                ? id
            : caller.HasScope(Scopes.TallyWrite)
            && ShortCode.TryParse(query.Search, out var code)
            && await certificates.FindByCodeAsync(slug, code, cancellationToken) is [var only]
                ? only
            : null;
        query = exact is null ? query : query with { Search = null };
        await audit.AddAccessAsync(caller, slug);
        return await ReadAsync(
            caller,
            slug,
            (query, status, exact),
            cancel => store.ListAsync(slug, query, status, exact, cancel),
            cancellationToken
        );
    }

    public Task<Attendance> GetAttendanceAsync(Caller caller, string slug, CancellationToken cancellationToken) =>
        ReadAsync(caller, slug, key: null, cancel => store.CountAsync(slug, cancel), cancellationToken);

    public async Task<ListPage<OpenConflict>> ListOpenConflictsAsync(
        Caller caller,
        string slug,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var conflicts = await ReadAsync(
            caller,
            slug,
            query,
            cancel => store.ListConflictsAsync(slug, query, cancel),
            cancellationToken
        );
        await audit.AddAccessAsync(caller, slug);
        return conflicts;
    }

    /// <summary>The names of metadata that readers could be allowed to see.</summary>
    public async Task<IReadOnlyList<string>> ListMetadataNamesAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.TallyRead);
        await SecretOfAsync(slug);
        return [.. (await store.ListMetadataNamesAsync(slug, cancellationToken)).Take(SaveCampaign.MaxNames)];
    }

    /// <summary>The list of who came. It is logged, since it takes personal data away.</summary>
    public Task<AttendanceFile> ExportAttendanceAsync(
        Caller caller,
        string slug,
        bool isFrench,
        CancellationToken cancellationToken
    ) =>
        audit.DoAsync(caller, Scopes.TallyRead, slug, () =>
            ReadAsync(
                caller,
                slug,
                isFrench,
                cancel => AttendanceFile.OpenAsync(store, slug, organisation.Zone, isFrench, cancel),
                cancellationToken
            )
        );

    /// <summary>The holder of a certificate, or of the one that has replaced it.</summary>
    public async Task<Attendee> GetAttendeeAsync(
        Caller caller,
        string slug,
        string uuid,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.TallyRead);
        var person = await FindAsync(slug, uuid, cancellationToken);
        await audit.AddAccessAsync(caller, slug, $"{person.Certificate.Id}");
        return person;
    }

    /// <summary>A person's rows of the log, the newest first.</summary>
    public async Task<ListPage<ScanLine>> ListScansAsync(
        Caller caller,
        string slug,
        string uuid,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var person = await GetAttendeeAsync(caller, slug, uuid, cancellationToken);
        var (undone, moved, undoable) = (person.UndoneEvents(), person.MovedEvents(), person.Undoable?.EventId);
        return person
            .Rows.Where(row => row.Scan.Campaign == slug && !IsPartOfMove(row.Scan))
            .Reverse()
            .Page(query, row => $"{row.Scan.ReaderName} {row.Scan.Gate}")
            .Select(LineOf);

        bool IsPartOfMove(Scan scan) =>
            scan is { Type: TallyEventType.Undo, RelatedEventId: { } entry } && moved.Contains(entry);

        ScanLine LineOf(TallyRow row)
        {
            var scan = row.Scan;
            var (type, reader) = scan is { Type: TallyEventType.Seen, RelatedEventId: not null }
                ? ("moved", "")
                : (Names.Of(scan.Type), scan.ReaderName);
            return new(
                scan.EventId,
                row.Certificate,
                scan.Time,
                scan.ReceivedAt,
                type,
                Names.Of(row.Answer.Outcome),
                reader,
                scan.Gate,
                scan.Offline,
                undone.Contains(scan.EventId),
                scan.EventId == undoable
            );
        }
    }

    /// <summary>Takes back a person's last entry or exit; false if that was done before.</summary>
    public Task<bool> UndoScanAsync(Caller caller, string slug, string uuid, string eventId) =>
        audit.DoAsync(caller, Scopes.TallyWrite, eventId, async () =>
        {
            var person = await FindAsync(slug, uuid, CancellationToken.None);
            if (
                !Uuids.TryParse(eventId, out var id)
                || person.Rows.FirstOrDefault(row => row.Scan.EventId == id) is not { } target
            )
            {
                throw new ProblemException(TallyProblems.ScanUnknown);
            }

            if (person.UndoneEvents().Contains(id))
            {
                return false;
            }

            await UndoAsync(
                target.Certificate,
                person.Undoable?.EventId == id ? target.Scan : throw new ProblemException(TallyProblems.ScanNotLast)
            );
            await MoveStayAsync(slug, uuid);
            cache.Invalidate(caller);
            return true;
        });

    /// <summary>Revokes a certificate and makes another that says the same. Repeating it completes what was broken off and gives the same uuid.</summary>
    public Task<Guid> ReplaceCertificateAsync(Caller caller, string slug, string uuid) =>
        audit.DoAsync(caller, Scopes.TallyWrite, uuid, async () =>
        {
            var secret = await SecretOfAsync(slug);
            if (
                !Uuids.TryParse(uuid, out var id)
                || await grains.GetCertificateGrain(id).RevokeAsync(slug) is not { } lost
            )
            {
                throw new ProblemException(TallyProblems.CertificateUnknown);
            }

            var replacement = secret.ReplacementOf(id);
            var grain = grains.GetCertificateGrain(replacement);
            if (await grain.GetAsync() is null)
            {
                await store.NoteReplacementAsync(id, replacement, CancellationToken.None);
                var saved = await grain.SaveAsync(
                    new SaveCertificate(slug, lost.Data, lost.Metadata, lost.ValidityStart, lost.ValidityEnd)
                );
                if (TallyProblems.Of(saved.Status) is { } problem)
                {
                    throw new ProblemException(problem);
                }
            }

            await MoveStayAsync(slug, uuid);
            cache.Invalidate(caller);
            return replacement;
        });

    /// <summary>Somebody who is inside by an earlier code stays so, counted once: the new code lets them out, and lets no second person in.</summary>
    private async Task MoveStayAsync(string slug, string uuid)
    {
        // undoing a scan that had displaced another makes that one the first again
        for (var step = 0; step <= VisitState.MaxDisplacements; step++)
        {
            var person = await FindAsync(slug, uuid, CancellationToken.None);
            var current = person.Certificate.Id;
            if (
                person.Certificate.Revoked
                || person.EntryByEarlierCode is not { Scan: var entry, Certificate: var lost }
            )
            {
                return;
            }

            if ((await certificates.FindAsync(current)).Visit is { First: null, Closed: [] })
            {
                // two callers at once make one event
                var id = HashedUuid.Of(Encoding.UTF8.GetBytes($"moved:{entry.EventId}:{current}"));
                var moved = entry with { EventId = id, RelatedEventId = entry.EventId, ReceivedAt = time.GetUtcNow() };
                if ((await grains.GetCertificateGrain(current).ScanAsync(moved)).Decision.First is null)
                {
                    return;
                }
            }

            await UndoAsync(lost, entry);
        }
    }

    /// <summary>With the scan's time and gate, so that it leaves the counts that it went into. Readers get it from the log.</summary>
    private Task<ScanAnswer> UndoAsync(Guid certificate, Scan scan) =>
        grains
            .GetCertificateGrain(certificate)
            .ScanAsync(
                new Scan(
                    Guid.NewGuid(),
                    Guid.Empty,
                    "",
                    scan.Campaign,
                    scan.Time,
                    TallyEventType.Undo,
                    scan.EventId,
                    scan.Time,
                    ReceivedAt: time.GetUtcNow(),
                    Gate: scan.Gate
                )
            );

    private async Task<T> ReadAsync<T>(
        Caller caller,
        string slug,
        object? key,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.TallyRead);
        await SecretOfAsync(slug);
        return await cache.ReadAsync(
            caller,
            (slug, key),
            async cancel =>
            {
                await index.UpdateAsync(slug, options.Value.LateAfter, cancel);
                return await read(cancel);
            },
            cancellationToken
        );
    }

    private async Task<Attendee> FindAsync(string slug, string uuid, CancellationToken cancellationToken) =>
        Uuids.TryParse(uuid, out var id) && await store.FindAsync(slug, [id], cancellationToken) is [var person]
            ? person
            : throw new ProblemException(TallyProblems.CertificateUnknown);

    /// <exception cref="ProblemException">There is no such campaign.</exception>
    private async Task<CertificateSecret> SecretOfAsync(string slug) =>
        Texts.IsSlug(slug) && await secrets.FindAsync(slug) is { } secret
            ? secret
            : throw new ProblemException(TallyProblems.CampaignUnknown);
}

/// <summary>A row of the log in a person's history.</summary>
/// <param name="CertificateId">The person's certificate, or one that it has replaced.</param>
/// <param name="Type">seen, exit, undo, resolve, refused, revoked, or moved for an entry that a new code took over.</param>
/// <param name="ReaderName">Empty for what the staff did.</param>
/// <param name="CanUndo">Whether it is the last entry or exit that counts.</param>
public sealed record ScanLine(
    Guid EventId,
    Guid CertificateId,
    DateTimeOffset Time,
    DateTimeOffset ReceivedTime,
    string Type,
    string Outcome,
    string ReaderName,
    string? Gate,
    bool Offline,
    bool Undone,
    bool CanUndo
);
