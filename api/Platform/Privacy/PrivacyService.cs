using Actors.Privacy;

namespace Actors.Api.Privacy;

/// <summary>
/// Answers data-subject requests: it finds, exports and erases a person's records in all modules. The audit log
/// gets the kinds and numbers of records, but never a search term or an ID.
/// </summary>
internal sealed partial class PrivacyService(
    IEnumerable<IPersonalDataHandler> handlers,
    ErasureStore erasures,
    WithheldRecords withheld,
    IEnumerable<IRemoteErasures> remotes,
    TeamService team,
    Operations.BackupActions backups,
    StaffActions actions,
    AuditTrail audit,
    ActionLimiter limiter,
    ExportFileWriter files,
    TimeProvider time,
    ILogger<PrivacyService> logger
)
{
    public const int MaxTermLength = 256;
    public const int MaxRecords = 100;
    private const int MaxIdLength = 300;

    private static readonly ActionLimit s_searchLimit = ActionLimit.ForSearches("privacy-searches", max: 300);
    private static readonly TimeSpan s_completionWait = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);

    private IEnumerable<IPersonalDataHandler> PersonHandlers => handlers.Where(handler => handler.IsAboutPerson);

    /// <summary>Searches every kind of record. A kind that fails is reported, and does not hide the others.</summary>
    public async Task<PersonSearchResult> FindPersonAsync(
        Caller caller,
        string term,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, Scopes.PrivacyManage);
        var query = new PersonQuery(term.Trim()) { Language = language };
        if (query.Text.Length is 0 or > MaxTermLength || !TextRules.IsSingleLine(query.Text))
        {
            throw ProblemException.ForField(
                "term",
                Translatable("Enter a search term of 1 to {max} characters, on one line.", MaxTermLength)
            );
        }

        await limiter.CountReadAsync(caller, PlatformAudit.FindPerson, s_searchLimit, about: "", cancellationToken);
        await access.RecordReadAsync(PlatformAudit.FindPerson);
        var groups = new List<PersonSearchGroup>();
        foreach (var handler in PersonHandlers)
        {
            groups.Add(await SearchKindAsync(handler, query, language, cancellationToken));
        }

        return new(groups.FindAll(group => group.Failed || group.Records.Count > 0));
    }

    /// <summary>Exports the records as one file. It fails rather than leave out a record.</summary>
    public Task<ExportFile> ExportPersonalDataAsync(
        Caller caller,
        IReadOnlyList<RecordReference> records,
        ExportFormat format,
        Language language,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PlatformAudit.ExportPersonalData,
            Scopes.PrivacyManage,
            CountByKind(records),
            async () =>
            {
                await limiter.CountExportAsync(caller, cancellationToken);
                var exported = await ReadRecordsAsync(Validate(records), cancellationToken);
                return await files.WriteAsync(exported, format, language);
            }
        );

    /// <summary>Requests the erasure of the records that exist, and waits a few seconds for it to complete.</summary>
    public async Task<ErasureReport> ErasePersonalDataAsync(
        Caller caller,
        IReadOnlyList<RecordReference> records,
        CancellationToken cancellationToken
    )
    {
        var requested = await actions.RunAsync(
            caller,
            PlatformAudit.ErasePersonalData,
            Scopes.PrivacyManage,
            CountByKind(records),
            () => RequestErasuresAsync(caller, Validate(records), cancellationToken)
        );

        var startedAt = time.GetTimestamp();
        var report = await ReadReportAsync(requested, cancellationToken);
        while (report.Pending && time.GetElapsedTime(startedAt) < s_completionWait)
        {
            RequestTimer.MarkAsLongRunning();
            await Task.Delay(s_pollInterval, time, cancellationToken);
            report = await ReadReportAsync(requested, cancellationToken);
        }

        return report;
    }

    public async Task<ErasureReport> GetErasureStatusAsync(
        Caller caller,
        IReadOnlyList<RecordReference> records,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, Scopes.PrivacyManage);
        var valid = Validate(records);

        // The answer tells whether a person was erased.
        await access.RecordReadAsync(PlatformAudit.GetErasureStatus);
        return await ReadReportAsync(valid, cancellationToken);
    }

    public async Task<ListPage<ErasureInfo>> ListErasuresAsync(
        Caller caller,
        ListQuery query,
        Language language,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.PrivacyManage);
        var page = await erasures.ListAsync(query, cancellationToken);
        return page.Select(erasure =>
        {
            var title = handlers.FirstOrDefault(handler => handler.Kind == erasure.Kind)?.Title;
            return new ErasureInfo(
                erasure.Kind,
                title is null ? erasure.Kind : language.Translate(title),
                GetState(erasure),
                erasure.RequestedAt,
                GetCompletionTime(erasure)
            )
            {
                Fingerprint = erasure.Fingerprint,
            };
        });
    }

    /// <summary>Returns a warning for each kind of erased data that may still be on another server.</summary>
    public async Task<IReadOnlyList<LocalizableText>> ListRemoteWarningsAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.PrivacyManage);
        var pending = await FilterPendingAsync(remotes, cancellationToken);
        return pending.ConvertAll(remote => remote.PendingWarning);
    }

    private static async Task<List<IRemoteErasures>> FilterPendingAsync(
        IEnumerable<IRemoteErasures> candidates,
        CancellationToken cancellationToken
    )
    {
        var pending = new List<IRemoteErasures>();
        foreach (var remote in candidates)
        {
            if (await remote.HasErasuresAsync(cancellationToken))
            {
                pending.Add(remote);
            }
        }

        return pending;
    }

    private static ErasureState GetState(Erasure? erasure) =>
        erasure switch
        {
            null => ErasureState.Unknown,
            { IsRefused: true } => ErasureState.Refused,
            { CompletedAt: not null } => ErasureState.Completed,
            { Attempts: >= ErasureStore.FailuresBeforeWarning } => ErasureState.Failing,
            _ => ErasureState.Pending,
        };

    private static DateTimeOffset? GetCompletionTime(Erasure? erasure) =>
        erasure is { IsRefused: false } ? erasure.CompletedAt : null;

    private string GetRecordId(RecordReference record) => GetHandler(record).GetRecordId(record.Id);

    private IPersonalDataHandler GetHandler(RecordReference record) =>
        PersonHandlers.First(handler => handler.Kind == record.Kind);

    /// <summary>Describes a selection for the audit log. It never repeats text from the request.</summary>
    private AuditDetails CountByKind(IReadOnlyList<RecordReference?> records)
    {
        var byKind = records.OfType<RecordReference>().Distinct().ToLookup(record => record.Kind);
        var counts =
            from handler in PersonHandlers
            where byKind.Contains(handler.Kind)
            select $"{byKind[handler.Kind].Count()} × " + AuditDetails.Words(handler.Kind, handler.Title);
        return AuditDetails.Join(", ", counts);
    }

    /// <summary>Checks a selection, and returns it without duplicates.</summary>
    private List<RecordReference> Validate(IReadOnlyList<RecordReference?> records)
    {
        if (records.Count is 0 or > MaxRecords)
        {
            throw ProblemException.ForField("records", Translatable("Select 1 to {max} records.", MaxRecords));
        }

        var kinds = PersonHandlers.Select(handler => handler.Kind).ToList();
        if (records.Any(record => record is null || !kinds.Contains(record.Kind)))
        {
            throw ProblemException.ForField(
                "records",
                Translatable("'kind' must be one of: {kinds}.", string.Join(", ", kinds))
            );
        }

        var distinct = records.OfType<RecordReference>().Distinct().ToList();
        if (distinct.Exists(record => record.Id.Length is 0 or > MaxIdLength || record.Id.Contains('\0')))
        {
            throw ProblemException.ForField("records", Translatable("'id' must be an ID that the search returned."));
        }

        return distinct;
    }

    private async Task<PersonSearchGroup> SearchKindAsync(
        IPersonalDataHandler handler,
        PersonQuery query,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var title = language.Translate(handler.Title);
        try
        {
            var found = await handler.FindAsync(query, cancellationToken);
            var shown = found.Where(record => !withheld.Contains(handler.Kind, handler.GetRecordId(record.Id)));
            return new(
                handler.Kind,
                title,
                [.. shown.Take(IPersonalDataHandler.MaxResults)],
                Truncated: found.Count > IPersonalDataHandler.MaxResults,
                Failed: false
            );
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            LogReadFailed(new RedactedException(exception), handler.Kind);
            return new(handler.Kind, title, Records: [], Truncated: false, Failed: true);
        }
    }

    private async Task<List<ExportedRecord>> ReadRecordsAsync(
        List<RecordReference> records,
        CancellationToken cancellationToken
    )
    {
        var exported = new List<ExportedRecord>();
        var missing = new List<RecordReference>();
        foreach (var record in records)
        {
            if (await ReadRecordAsync(record, cancellationToken) is { } sections)
            {
                exported.Add(new ExportedRecord(record, GetHandler(record).Title, sections));
            }
            else
            {
                missing.Add(record);
            }
        }

        if (missing.Count > 0)
        {
            throw new ProblemException(
                Problem.NotFound,
                Translatable("Some of the selected records do not exist or were erased. Search again."),
                ("records", missing)
            );
        }

        return exported;
    }

    /// <summary>Reads a record, and keeps its ID out of the log if that fails.</summary>
    private async Task<IReadOnlyList<PersonalDataSection>?> ReadRecordAsync(
        RecordReference record,
        CancellationToken cancellationToken
    )
    {
        if (withheld.Contains(record.Kind, GetRecordId(record)))
        {
            return null;
        }

        try
        {
            return await GetHandler(record).ExportAsync(record.Id, cancellationToken);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            var redacted = new RedactedException(exception);
            if (Failures.IsCausedByInvalidItem(exception))
            {
                throw redacted;
            }

            LogReadFailed(redacted, record.Kind);
            throw new ProblemException(Problem.Unavailable);
        }
    }

    private async Task<List<RecordReference>> RequestErasuresAsync(
        Caller caller,
        List<RecordReference> records,
        CancellationToken cancellationToken
    )
    {
        var accounts = records.FindAll(record => record.Kind == StaffAccountHandler.KindName);
        if (accounts.Count > 0 && !caller.HasScope(Scopes.Admin))
        {
            throw new ProblemException(
                Problem.MissingScope,
                Translatable("Only an administrator can erase a staff account. Nothing was erased.")
            );
        }

        if (accounts.Count > 0)
        {
            await team.DeactivateForErasureAsync(caller, accounts.ConvertAll(account => account.Id), cancellationToken);
        }

        await audit.FlushSummariesAsync();

        // A record that is already gone is not requested again. A client that repeats its request would otherwise keep
        // restarting the erasure for which it waits.
        foreach (var record in records)
        {
            if (await ExistsAsync(record, cancellationToken))
            {
                await erasures.RequestAsync(record.Kind, GetRecordId(record), cancellationToken);
            }
        }

        return records;
    }

    private async Task<bool> ExistsAsync(RecordReference record, CancellationToken cancellationToken)
    {
        try
        {
            return await ReadRecordAsync(record, cancellationToken) is not null;
        }
        catch (RedactedException exception)
        {
            // A record that is too damaged to export must still be erasable.
            LogReadFailed(exception, record.Kind);
            return true;
        }
    }

    private async Task<ErasureReport> ReadReportAsync(
        List<RecordReference> records,
        CancellationToken cancellationToken
    )
    {
        var entries = new List<RecordErasure>();
        foreach (var record in records)
        {
            var erasure = await erasures.FindAsync(record.Kind, GetRecordId(record), cancellationToken);
            entries.Add(
                new(record.Kind, record.Id, GetState(erasure), erasure?.RequestedAt, GetCompletionTime(erasure))
            );
        }

        // Read the queue last. An erasure adds to it before it completes.
        var concerned = remotes.Where(remote =>
            entries.Exists(entry => entry.State is not ErasureState.Unknown && remote.Concerns(entry.Kind))
        );
        var pending = await FilterPendingAsync(concerned, cancellationToken);
        return new(entries) { RecordingsPending = pending.Count > 0, KeptInBackupsDays = backups.KeptDays };
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Personal data of the kind {Kind} could not be read.")]
    private partial void LogReadFailed(Exception exception, string kind);
}

/// <summary>A file to download. Its name contains nothing personal.</summary>
internal sealed record ExportFile(string Name, string ContentType, byte[] Content);
