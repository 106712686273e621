using System.Runtime.CompilerServices;
using Actors.Api.Tallying;
using Actors.Silo.Telemetry;

namespace Actors.Api.Auth;

/// <summary>The security log of what administrators do, written by the pipeline and read over HTTP.</summary>
internal static class AuditExtensions
{
    public static void AddAudit(this IServiceCollection services)
    {
        services.AddSingleton<AuditTrail>();
        services.AddHostedService(provider => provider.GetRequiredService<AuditTrail>());
    }

    public static void MapAudit(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/audit", ReadAsync)
            .RequireScope(Scopes.AuditRead)
            .WithTags("Tokens")
            .WithName("readAudit")
            .WithSummary("The security log: wrong credentials, administrative actions and access to personal data.")
            .Produces<AuditAnswer>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapGet("/api/audit/search", SearchAsync)
            .RequireScope(Scopes.AuditRead)
            .WithTags("Tokens")
            .WithName("searchAudit")
            .WithSummary("Searches the security log, the newest first; sorts by time or who.")
            .ProducesProblem(StatusCodes.Status400BadRequest);
    }

    private static Task<ListPage<AuditLine>> SearchAsync(
        Caller caller,
        AuditTrail trail,
        [AsParameters] ListQuery query,
        string? from,
        string? before,
        bool? refused,
        HttpContext http
    ) =>
        Times.TryParse(from, http.Zone(), out var start) && Times.TryParse(before, http.Zone(), out var end)
            ? trail.SearchAsync(caller, query, start, end, refused ?? false, http.RequestAborted)
            : throw new ProblemException(Problem.Invalid, $"'from' or 'before' is wrong. {TimeConverter.Hint}");

    private static async Task<AuditAnswer> ReadAsync(
        Caller caller,
        AuditTrail trail,
        string? cursor,
        int? limit,
        CancellationToken cancellationToken
    )
    {
        if (!Cursors.TryParse(cursor, out var after, kind: 'a'))
        {
            throw new ProblemException(
                Problem.Invalid,
                "'cursor' is no cursor: neither a text that was handed out nor a number of seconds."
            );
        }

        if (limit is < 1 or > 1_000)
        {
            throw new ProblemException(Problem.Invalid, "'limit' is not 1 to 1000.");
        }

        var size = limit ?? 100;
        var events = await trail.ReadAsync(caller, after, size + 1, cancellationToken);
        var page = events.Take(size).ToList();
        return new AuditAnswer(
            [.. page.Select(AuditLine.Of)],
            Cursors.Format(page is [.., var last] ? last.Place : after, kind: 'a'),
            events.Length > page.Count
        );
    }
}

/// <summary>
/// Writes the audit log and deletes old events. Administrative actions get a row each. Refusals and routine access
/// are summarized when they repeat.
/// </summary>
internal sealed class AuditTrail(AuditLog audited, AuditOptions options, TimeProvider time, ILogger<AuditTrail> log)
    : PeriodicService(TimeSpan.FromSeconds(2), time, log)
{
    /// <summary>From this backlog on, refusals and routine access are only counted.</summary>
    private const int RoutineBacklog = 1_000;

    /// <summary>From this backlog on, administrative actions are counted too, and listed in the process log.</summary>
    private const int MaxBacklog = 20_000;

    private static readonly TimeSpan s_summaryPeriod = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_cleanUpPeriod = TimeSpan.FromHours(1);

    private readonly AuditWriter _writer = new(audited, time, log);
    private readonly AuditSummaries _problems = new(allowance: 100, maxKinds: 500);
    private readonly AuditSummaries _refusals = new(allowance: 100, maxKinds: 10_000);
    private readonly AuditSummaries _failedActions = new(allowance: 1_000, maxKinds: 10_000);
    private readonly AuditSummaries _routine = new(allowance: 0, maxKinds: 10_000);
    private readonly AuditSummaries _overflow = new(allowance: 0, maxKinds: 10_000);
    private DateTimeOffset _cleanUpAt = time.GetUtcNow() + s_cleanUpPeriod;
    private volatile bool _isStopped;

    /// <summary>Does what one of the staff asks for, if he may. The log has who did it, from where and with what outcome before anybody has the answer.</summary>
    /// <param name="about">What it is done to, such as the id of a terminal.</param>
    /// <param name="describe">Says what was made, where something is.</param>
    /// <param name="action">The service's method. It stands in place of the HTTP method for what is done on a page of the console.</param>
    /// <exception cref="ProblemException">He may not, or it cannot be done.</exception>
    public async Task<T> DoAsync<T>(
        Caller caller,
        string scope,
        string about,
        Func<Task<T>> act,
        Func<T, string>? describe = null,
        [CallerMemberName] string action = ""
    )
    {
        caller = WithAction(caller, action);
        var outcome = StatusCodes.Status500InternalServerError;
        try
        {
            caller.Needs(scope);
            var done = await act();
            (outcome, about) = describe is null
                ? (StatusCodes.Status200OK, about)
                : (StatusCodes.Status201Created, describe(done));
            return done;
        }
        catch (Exception failure)
        {
            // the routes of meetings answer some refusals with 200
            outcome = Math.Max(ProblemServices.Status(failure), StatusCodes.Status400BadRequest);
            throw;
        }
        finally
        {
            var isRead = caller.Route.StartsWith("GET ", StringComparison.Ordinal);
            if (outcome >= StatusCodes.Status400BadRequest && caller.HasScope(scope) && !isRead)
            {
                var failed = EventOf(caller, outcome, about);
                var kind = KindOf(caller, failed, about: "");
                await AddOrCountAsync(_failedActions, failed, kind, maxBacklog: MaxBacklog);
            }
            else
            {
                await AddAsync(caller, outcome, about);
            }
        }
    }

    /// <summary>The same for what programs do by the thousand, such as sending a message: it is logged only when done at the console.</summary>
    public Task<T> DoRoutineAsync<T>(
        Caller caller,
        string scope,
        string about,
        Func<Task<T>> act,
        [CallerMemberName] string action = ""
    ) =>
        caller.IsAtConsole || !caller.HasScope(scope)
            ? DoAsync(caller, scope, about, act, describe: null, action)
            : act();

    /// <summary>
    /// Like <see cref="DoRoutineAsync"/>, but a program's first call is logged and its repeats are counted.
    /// </summary>
    /// <param name="collection">What the calls are counted by, such as the slug of a campaign.</param>
    public async Task<T> DoCountedAsync<T>(
        Caller caller,
        string scope,
        string collection,
        string about,
        Func<Task<T>> act,
        [CallerMemberName] string action = ""
    )
    {
        if (caller.IsAtConsole || !caller.HasScope(scope))
        {
            return await DoAsync(caller, scope, about, act, describe: null, action);
        }

        try
        {
            var done = await act();
            await AddAccessAsync(caller, collection);
            return done;
        }
        catch (Exception failure)
        {
            await AddAsync(caller, Math.Max(ProblemServices.Status(failure), StatusCodes.Status400BadRequest), about);
            throw;
        }
    }

    /// <summary>
    /// Records an access to personal data; call it before returning the data. The first access is written at once,
    /// and repeats are counted. The arguments must not contain personal data or search terms.
    /// </summary>
    /// <param name="collection">What was listed, such as the slug of an existing campaign; or empty.</param>
    /// <param name="subject">The id of a single record that was read, or empty.</param>
    public Task AddAccessAsync(
        Caller caller,
        string collection = "",
        string subject = "",
        [CallerMemberName] string action = ""
    )
    {
        caller = WithAction(caller, action);
        var happened = EventOf(caller, StatusCodes.Status200OK, subject.Length > 0 ? subject : collection);
        return AddOrCountAsync(_routine, happened, KindOf(caller, happened, collection), Masking.Keys(subject));
    }

    /// <summary>Adds what a caller did or was refused. A flood of refusals is summarized by caller and route.</summary>
    public Task AddAsync(Caller caller, int outcome, string about = "")
    {
        var happened = EventOf(caller, outcome, about);
        return outcome < StatusCodes.Status400BadRequest
            ? AddAsync(happened)
            : AddOrCountAsync(_refusals, happened, KindOf(caller, happened, about: ""));
    }

    /// <summary>What happened after a place, the oldest first.</summary>
    public ValueTask<ImmutableArray<(long Place, AuditEvent Event)>> ReadAsync(
        Caller caller,
        long after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.AuditRead);
        return audited.ReadAsync(after, limit, cancellationToken);
    }

    public async Task<ListPage<AuditLine>> SearchAsync(
        Caller caller,
        ListQuery query,
        DateTimeOffset? from,
        DateTimeOffset? before,
        bool refused,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.AuditRead);
        return (await audited.SearchAsync(query, from, before, refused, cancellationToken)).Select(AuditLine.Of);
    }

    /// <summary>Adds an administrative action. If the database fails, the event is retried in the background.</summary>
    public Task AddAsync(AuditEvent happened)
    {
        if (_writer.Backlog < MaxBacklog)
        {
            return _writer.WriteAsync(happened);
        }

        _writer.CopyToProcessLog(happened);
        _overflow.Admit(happened with { About = "" }, subject: "", canWrite: false, Time.GetUtcNow());
        return Task.CompletedTask;
    }

    /// <summary>Adds a wrong credential or a guess. A flood is summarized by its Who, What and Outcome.</summary>
    public Task AddProblemAsync(AuditEvent happened) =>
        AddOrCountAsync(_problems, happened, happened with { About = "" });

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        _isStopped = true;
        await base.StopAsync(cancellationToken);

        // The writer has its own timeout: the host's may have been used up by open connections.
        await Task.WhenAll(_writer.RetryAsync(), WriteSummariesAsync(startedBefore: DateTimeOffset.MaxValue));
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var isWritable = await _writer.RetryAsync();
        var now = Time.GetUtcNow();
        if (_writer.Backlog < RoutineBacklog)
        {
            await WriteSummariesAsync(startedBefore: now - s_summaryPeriod);
        }

        if (!isWritable)
        {
            throw new IOException("Audit events are waiting for the database.", _writer.LastFailure);
        }

        if (now >= _cleanUpAt)
        {
            await audited.ForgetAsync(now - options.Retention, cancellationToken);
            _cleanUpAt = now + s_cleanUpPeriod;
        }
    }

    /// <summary>At the console, the service's method takes the place of the HTTP method and of the route.</summary>
    private static Caller WithAction(Caller caller, string action)
    {
        var name = action.Replace("Async", "", StringComparison.Ordinal);
        return caller.IsAtConsole ? caller with { Via = $"{name} {caller.Via}".TrimEnd(), Route = name } : caller;
    }

    private static AuditEvent EventOf(Caller caller, int outcome, string about)
    {
        about = Masking.Keys(about);
        var isInPath = !caller.IsAtConsole && caller.Via.Contains(about, StringComparison.Ordinal);
        return new AuditEvent(
            $"{caller.Name} ({caller.Id})",
            caller.Address,
            caller.Via,
            isInPath ? "" : about,
            outcome.ToString(CultureInfo.InvariantCulture)
        );
    }

    private static AuditEvent KindOf(Caller caller, AuditEvent happened, string about) =>
        happened with
        {
            What = caller.Route.Length > 0 ? caller.Route : caller.Via,
            About = about,
        };

    private async Task AddOrCountAsync(
        AuditSummaries summaries,
        AuditEvent happened,
        AuditEvent kind,
        string subject = "",
        int maxBacklog = RoutineBacklog
    )
    {
        var canWrite = _writer.Backlog < maxBacklog;
        if (_isStopped || summaries.Admit(kind, subject, canWrite, Time.GetUtcNow()))
        {
            await AddAsync(happened);
        }
    }

    private Task WriteSummariesAsync(DateTimeOffset startedBefore)
    {
        AuditSummaries[] all = [_overflow, _failedActions, _refusals, _problems, _routine];
        var summaries = all.SelectMany(counted => counted.Take(startedBefore, Time.GetUtcNow()));
        return Task.WhenAll(summaries.Select(_writer.WriteAsync));
    }
}

/// <summary>A part of the security log, the oldest first.</summary>
/// <param name="Events">What happened.</param>
/// <param name="Cursor">Asks for what comes after.</param>
/// <param name="More">Whether there is more already.</param>
public sealed record AuditAnswer(IReadOnlyList<AuditLine> Events, string Cursor, bool More);

/// <summary>Something that concerns security.</summary>
/// <param name="Time">When.</param>
/// <param name="Who">A token by its name and id, a reader, a terminal, or empty: nobody knows.</param>
/// <param name="Address">The address he came from, or empty.</param>
/// <param name="What">A method and a path, or what was guessed.</param>
/// <param name="About">
/// What it made or changed, where the path does not say so; or empty. A summary of repeated events begins with their
/// count and period: <c>150 more from … to …</c>.
/// </param>
/// <param name="Outcome">An HTTP status, or <c>wrong</c>.</param>
public sealed record AuditLine(
    DateTimeOffset Time,
    string Who,
    string Address,
    string What,
    string About,
    string Outcome
)
{
    internal static AuditLine Of((long Place, AuditEvent Event) logged) =>
        new(
            DateTimeOffset.UnixEpoch.AddTicks(logged.Place * TimeSpan.TicksPerMicrosecond),
            logged.Event.Who,
            logged.Event.Address,
            logged.Event.What,
            logged.Event.About,
            logged.Event.Outcome
        );
}
