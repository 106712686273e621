using System.Runtime.CompilerServices;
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
    internal Task AddActionAsync(Caller caller, bool isAuthorized, int outcome, string about, string action)
    {
        caller = WithConsoleAction(caller, action);
        var isRead = caller.Route.StartsWith("GET ", StringComparison.Ordinal);
        if (outcome < StatusCodes.Status400BadRequest || !isAuthorized || isRead)
        {
            return AddAsync(caller, outcome, about);
        }

        var failed = CreateEvent(caller, outcome, about);
        return AddOrCountAsync(_failedActions, failed, GetEventKind(caller, failed, about: ""), maxBacklog: MaxBacklog);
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
        string collection = "",
        string subject = "",
        [CallerMemberName] string action = ""
    )
    {
        if (caller.Visit is { } visit && !visit.ShouldRecord(action, collection, subject))
        {
            return Task.CompletedTask;
        }

        caller = WithConsoleAction(caller, action);
        var auditEvent = CreateEvent(caller, StatusCodes.Status200OK, subject.Length > 0 ? subject : collection);
        return AddOrCountAsync(
            _dataAccesses,
            auditEvent,
            GetEventKind(caller, auditEvent, collection),
            masker.MaskSecrets(subject)
        );
    }

    /// <summary>
    /// Records the outcome of a request. Repeated rejections for the same caller and route are counted in a summary
    /// row.
    /// </summary>
    public Task AddAsync(Caller caller, int outcome, string about = "")
    {
        var auditEvent = CreateEvent(caller, outcome, about);
        return outcome < StatusCodes.Status400BadRequest
            ? AddAsync(auditEvent)
            : AddOrCountAsync(_rejections, auditEvent, GetEventKind(caller, auditEvent, about: ""));
    }

    /// <summary>Records an exception if it denies access and is not in the audit log yet.</summary>
    public async Task AddDenialAsync(Caller caller, ProblemException exception)
    {
        if (exception is { Problem.Status: StatusCodes.Status403Forbidden, IsAudited: false })
        {
            exception.IsAudited = true;
            await AddAsync(caller, StatusCodes.Status403Forbidden);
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
        _backlogOverflow.ShouldWrite(auditEvent with { About = "" }, subject: "", canWrite: false, Time.GetUtcNow());
        return Task.CompletedTask;
    }

    /// <summary>
    /// Records an invalid credential or a wrong guess. Repeats with the same caller, action and outcome are counted in
    /// a summary row.
    /// </summary>
    public Task AddFailedAttemptAsync(AuditEvent auditEvent) =>
        AddOrCountAsync(_failedAttempts, auditEvent, auditEvent with { About = "" });

    /// <summary>Records a wrong guess. The caller's name is masked, because it can contain a credential.</summary>
    public Task AddWrongGuessAsync(string who, string address, string kind) =>
        AddFailedAttemptAsync(
            new AuditEvent(masker.MaskSecrets(who), address, $"guess {kind}", About: "", Outcome: "wrong")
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

    /// <summary>
    /// Sets the action that the audit log shows for a console caller, who has no HTTP method or route. The action is
    /// the name of the service method. API callers are returned unchanged.
    /// </summary>
    private static Caller WithConsoleAction(Caller caller, string action)
    {
        var name = action.Replace("Async", "", StringComparison.Ordinal);
        return caller.IsConsole
            ? caller with
            {
                MethodAndPath = $"{name} {caller.MethodAndPath}".TrimEnd(),
                Route = name,
            }
            : caller;
    }

    private AuditEvent CreateEvent(Caller caller, int outcome, string about)
    {
        about = masker.MaskSecrets(about);
        var isInPath = !caller.IsConsole && caller.MethodAndPath.Contains(about, StringComparison.Ordinal);
        return new AuditEvent(
            $"{caller.Name} ({caller.Id})",
            caller.Address,
            caller.MethodAndPath,
            isInPath ? "" : about,
            outcome.ToString(CultureInfo.InvariantCulture)
        );
    }

    private static AuditEvent GetEventKind(Caller caller, AuditEvent auditEvent, string about) =>
        auditEvent with
        {
            What = caller.Route.Length > 0 ? caller.Route : caller.MethodAndPath,
            About = about,
        };

    private async Task AddOrCountAsync(
        AuditRateLimiter limiter,
        AuditEvent auditEvent,
        AuditEvent kind,
        string subject = "",
        int maxBacklog = MaxRoutineBacklog
    )
    {
        var canWrite = _writer.Backlog < maxBacklog;
        if (_isStopped || limiter.ShouldWrite(kind, subject, canWrite, Time.GetUtcNow()))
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
