using Actors.Silo.Telemetry;

namespace Actors.Api.Auth;

/// <summary>
/// Decides what goes into the audit log, and writes it. Each administrative action gets its own row. Repeated
/// rejections and repeated reads of personal data are combined into summary rows.
/// </summary>
public sealed class AuditTrail(AuditStore store, SecretMasker masker, TimeProvider time, ILogger<AuditTrail> logger)
    : PeriodicService(TimeSpan.FromSeconds(2), time, logger)
{
    /// <summary>
    /// When this many audit events are waiting to be written, rejected requests and data reads no longer get their own
    /// rows. They are only counted, which reduces the load on the database.
    /// </summary>
    private const int MaxRoutineBacklog = 1_000;

    /// <summary>
    /// When this many audit events are waiting to be written, even administrative actions no longer get their own rows.
    /// They are counted, and their details go to the process log.
    /// </summary>
    private const int MaxBacklog = 20_000;

    private static readonly TimeSpan s_summaryPeriod = TimeSpan.FromMinutes(1);

    private readonly AuditWriter _writer = new(store, time, logger);
    private readonly AuditRateLimiter _failedAttempts = new(maxRowsPerKind: 100, maxKinds: 500);
    private readonly AuditRateLimiter _rejections = new(maxRowsPerKind: 100, maxKinds: 10_000);
    private readonly AuditRateLimiter _failedActions = new(maxRowsPerKind: 1_000, maxKinds: 10_000);
    private readonly AuditRateLimiter _dataAccesses = new(maxRowsPerKind: 0, maxKinds: 10_000);
    private readonly AuditRateLimiter _backlogOverflow = new(maxRowsPerKind: 0, maxKinds: 10_000);
    private volatile bool _isStopped;

    /// <summary>Records the outcome of an action. Failed changes get more rows than other rejections.</summary>
    internal Task AddActionAsync(Caller caller, AuditAction action, bool isAuthorized, int outcome, AuditDetails about)
    {
        caller = WithConsoleAction(caller, action);
        var isRead = caller.Route.StartsWith("GET ", StringComparison.Ordinal);
        if (outcome < StatusCodes.Status400BadRequest || !isAuthorized || isRead)
        {
            return AddAsync(caller, action, outcome, about);
        }

        var failed = CreateEvent(caller, action, outcome, about);
        return AddOrCountAsync(_failedActions, failed, GetEventKind(caller, failed), maxBacklog: MaxBacklog);
    }

    /// <summary>
    /// Records in the audit log that the caller read personal data. Call it before returning the data. The first read
    /// gets its own row, and repeated reads are counted in a summary row. The arguments are logged, so they must not
    /// contain personal data or search terms.
    /// </summary>
    /// <param name="collection">What was listed, such as the slug of an existing campaign, or empty.</param>
    /// <param name="subject">The id of a single record that was read, or empty.</param>
    public Task AddAccessAsync(
        Caller caller,
        AuditAction action,
        AuditDetails? collection = null,
        AuditDetails? subject = null
    )
    {
        collection ??= AuditDetails.None;
        subject ??= AuditDetails.None;
        if (caller.Visit is { } visit && !visit.ShouldRecord(action.ConsoleName, collection.Text, subject.Text))
        {
            return Task.CompletedTask;
        }

        caller = WithConsoleAction(caller, action);
        var about = subject.Text.Length > 0 ? subject.Concerning(collection.Subjects) : collection;
        var auditEvent = CreateEvent(caller, action, StatusCodes.Status200OK, about);
        var kind = collection.ApplyTo(GetEventKind(caller, auditEvent));
        return AddOrCountAsync(_dataAccesses, auditEvent, kind, subject.Map(masker.MaskSecrets));
    }

    /// <summary>
    /// Records the outcome of a request. Repeated rejections for the same caller and route are counted in a summary
    /// row.
    /// </summary>
    public Task AddAsync(Caller caller, AuditAction action, int outcome, AuditDetails? about = null)
    {
        var auditEvent = CreateEvent(caller, action, outcome, about ?? AuditDetails.None);
        return outcome < StatusCodes.Status400BadRequest
            ? AddAsync(auditEvent)
            : AddOrCountAsync(_rejections, auditEvent, GetEventKind(caller, auditEvent));
    }

    /// <summary>Records that a request or a page was denied before a service named its action.</summary>
    public Task AddDenialAsync(Caller caller) => AddAsync(caller, caller.GetAction(), StatusCodes.Status403Forbidden);

    /// <summary>Records an exception if it denies access and is not in the audit log yet.</summary>
    public async Task AddDenialAsync(Caller caller, ProblemException exception)
    {
        if (exception is { Problem.Status: StatusCodes.Status403Forbidden, IsAudited: false })
        {
            exception.IsAudited = true;
            await AddDenialAsync(caller);
        }
    }

    /// <summary>Records an administrative action. If the write fails, it is retried in the background.</summary>
    public Task AddAsync(AuditEvent auditEvent)
    {
        if (_writer.Backlog < MaxBacklog)
        {
            return _writer.WriteAsync(auditEvent);
        }

        _writer.CopyToProcessLog(auditEvent);
        _backlogOverflow.ShouldWrite(WithoutDetails(auditEvent), AuditDetails.None, canWrite: false, Time.GetUtcNow());
        return Task.CompletedTask;
    }

    /// <summary>
    /// Records an invalid credential or a wrong guess. Repeats with the same caller, action and outcome are counted in
    /// a summary row.
    /// </summary>
    public Task AddFailedAttemptAsync(AuditEvent auditEvent) =>
        AddOrCountAsync(_failedAttempts, auditEvent, WithoutDetails(auditEvent));

    /// <summary>Records a wrong guess. The caller's name is masked, because it can contain a credential.</summary>
    public Task AddWrongGuessAsync(string who, string address, GuessKind kind) =>
        AddFailedAttemptAsync(
            new AuditEvent(kind.Action, masker.MaskSecrets(who), address, $"guess {kind.Name}", about: "", "wrong")
        );

    /// <summary>
    /// Writes this process's pending summary rows. Call it before requesting an erasure, which would otherwise miss a
    /// name or a dossier key in a row that is written up to a minute later.
    /// </summary>
    public Task FlushSummariesAsync() => WriteSummariesAsync(startedBefore: DateTimeOffset.MaxValue);

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        _isStopped = true;
        await base.StopAsync(cancellationToken);

        // Write the remaining events even if the host's token is cancelled. Closing connections may have used up the
        // host's shutdown timeout. AuditWriter has a timeout of its own.
        await Task.WhenAll(_writer.RetryAsync(), FlushSummariesAsync());
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var isWritable = await _writer.RetryAsync();
        var now = Time.GetUtcNow();
        if (_writer.Backlog < MaxRoutineBacklog)
        {
            await WriteSummariesAsync(startedBefore: now - s_summaryPeriod);
        }

        if (!isWritable)
        {
            throw new DependencyUnavailableException(
                "Audit events are waiting for the database.",
                _writer.LastException
            );
        }
    }

    /// <summary>Gives a console caller the action's name in place of the HTTP method and route that it lacks.</summary>
    private static Caller WithConsoleAction(Caller caller, AuditAction action) =>
        caller.IsConsole
            ? caller with
            {
                MethodAndPath = $"{action.ConsoleName} {caller.MethodAndPath}".TrimEnd(),
                Route = action.ConsoleName,
            }
            : caller;

    private static AuditEvent WithoutDetails(AuditEvent auditEvent) => auditEvent with { About = "", Details = null };

    /// <summary>Removes what differs between the events that one summary row counts.</summary>
    private static AuditEvent GetEventKind(Caller caller, AuditEvent auditEvent) =>
        caller.Route.Length > 0
            ? WithoutDetails(auditEvent) with
            {
                What = caller.Route,
                Subjects = [],
            }
            : WithoutDetails(auditEvent) with
            {
                Subjects = [.. caller.ListSubjects()],
            };

    private AuditEvent CreateEvent(Caller caller, AuditAction action, int outcome, AuditDetails about)
    {
        var status = outcome.ToString(CultureInfo.InvariantCulture);
        var who = $"{caller.Name} ({caller.Id})";
        var bare = new AuditEvent(action, who, caller.Address, caller.MethodAndPath, about: "", status)
        {
            ActorId = caller.Id,
        };
        var auditEvent = about.Map(masker.MaskSecrets).Concerning(caller.ListSubjects()).ApplyTo(bare);
        var isInPath = !caller.IsConsole && caller.MethodAndPath.Contains(auditEvent.About, StringComparison.Ordinal);
        return isInPath ? WithoutDetails(auditEvent) : auditEvent;
    }

    private async Task AddOrCountAsync(
        AuditRateLimiter limiter,
        AuditEvent auditEvent,
        AuditEvent kind,
        AuditDetails? subject = null,
        int maxBacklog = MaxRoutineBacklog
    )
    {
        var canWrite = _writer.Backlog < maxBacklog;
        if (_isStopped || limiter.ShouldWrite(kind, subject ?? AuditDetails.None, canWrite, Time.GetUtcNow()))
        {
            await AddAsync(auditEvent);
        }
    }

    private Task WriteSummariesAsync(DateTimeOffset startedBefore)
    {
        AuditRateLimiter[] all = [_backlogOverflow, _failedActions, _rejections, _failedAttempts, _dataAccesses];
        var summaries = all.SelectMany(counted => counted.TakeSummaries(startedBefore, Time.GetUtcNow()));
        return Task.WhenAll(summaries.Select(_writer.WriteAsync));
    }
}
