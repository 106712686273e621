using System.Runtime.CompilerServices;
using System.Threading.RateLimiting;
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
        app.MapGet("/api/audit", ReadAsync).RequireScope(Scopes.AuditRead)
            .WithTags("Tokens").WithName("readAudit").WithSummary("The security log: wrong credentials, guesses, and what administrators did.")
            .Produces<AuditAnswer>().ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapGet("/api/audit/search", SearchAsync).RequireScope(Scopes.AuditRead)
            .WithTags("Tokens").WithName("searchAudit").WithSummary("Searches the security log, the newest first; sorts by time or who.")
            .ProducesProblem(StatusCodes.Status400BadRequest);
    }

    private static Task<ListPage<AuditLine>> SearchAsync(
        Caller caller, AuditTrail trail, [AsParameters] ListQuery query, string? from, string? before, bool? refused, HttpContext http) =>
        Times.TryParse(from, http.Zone(), out var start) && Times.TryParse(before, http.Zone(), out var end)
            ? trail.SearchAsync(caller, query, start, end, refused ?? false, http.RequestAborted)
            : throw new ProblemException(Problem.Invalid, $"'from' or 'before' is wrong. {TimeConverter.Hint}");

    private static async Task<AuditAnswer> ReadAsync(Caller caller, AuditTrail trail, string? cursor, int? limit, CancellationToken cancellationToken)
    {
        if (!Cursors.TryParse(cursor, out var after, kind: 'a'))
        {
            throw new ProblemException(Problem.Invalid, "'cursor' is no cursor: neither a text that was handed out nor a number of seconds.");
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
            events.Length > page.Count);
    }
}

/// <summary>Writes the security log, and forgets what is old. Where the database does not answer, the log of the process has the event.</summary>
internal sealed partial class AuditTrail(AuditLog audited, AuditOptions options, TimeProvider time, ILogger<AuditTrail> log)
    : PeriodicService(TimeSpan.FromHours(1), time, log)
{
    /// <summary>Problems of one address in a minute that are written; who goes on adds nothing that one would want to know.</summary>
    private const int Problems = 100;
    private const int MaxWaiting = 1_000;
    private const int MaxLength = 300;
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(2);

    private readonly PartitionedRateLimiter<string> _problems = PartitionedRateLimiter.Create<string, string>(
        address => RateLimitPartition.GetFixedWindowLimiter(
            address, static _ => new FixedWindowRateLimiterOptions { PermitLimit = Problems, Window = TimeSpan.FromMinutes(1) }));

    private int _waiting;

    /// <summary>Does what one of the staff asks for, if he may. The log has who did it, from where and with what outcome before anybody has the answer.</summary>
    /// <param name="about">What it is done to, such as the id of a terminal.</param>
    /// <param name="describe">Says what was made, where something is.</param>
    /// <param name="action">The service's method. It stands in place of the HTTP method for what is done on a page of the console.</param>
    /// <exception cref="ProblemException">He may not, or it cannot be done.</exception>
    public async Task<T> DoAsync<T>(
        Caller caller, string scope, string about, Func<Task<T>> act, Func<T, string>? describe = null, [CallerMemberName] string action = "")
    {
        caller = caller.IsAtConsole ? caller with { Via = $"{action.Replace("Async", "", StringComparison.Ordinal)} {caller.Via}" } : caller;
        var outcome = StatusCodes.Status500InternalServerError;
        try
        {
            caller.Needs(scope);
            var done = await act();
            (outcome, about) = describe is null ? (StatusCodes.Status200OK, about) : (StatusCodes.Status201Created, describe(done));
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
            await AddAsync(caller, outcome, about);
        }
    }

    /// <summary>The same for what programs do by the thousand, such as sending a message: it is logged only when done at the console.</summary>
    public Task<T> DoRoutineAsync<T>(Caller caller, string scope, string about, Func<Task<T>> act, [CallerMemberName] string action = "") =>
        caller.IsAtConsole || !caller.HasScope(scope) ? DoAsync(caller, scope, about, act, describe: null, action) : act();

    /// <summary>Adds what a caller did or was refused.</summary>
    public Task AddAsync(Caller caller, int outcome, string about = "")
    {
        about = Masking.Keys(about);
        var happened = new AuditEvent(
            $"{caller.Name} ({caller.Id})", caller.Address, caller.Via, !caller.IsAtConsole && caller.Via.Contains(about, StringComparison.Ordinal) ? "" : about,
            outcome.ToString(CultureInfo.InvariantCulture));
        return outcome < StatusCodes.Status400BadRequest ? AddAsync(happened) : AddProblemAsync(happened);
    }

    /// <summary>What happened after a place, the oldest first.</summary>
    public ValueTask<ImmutableArray<(long Place, AuditEvent Event)>> ReadAsync(Caller caller, long after, int limit, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.AuditRead);
        return audited.ReadAsync(after, limit, cancellationToken);
    }

    public async Task<ListPage<AuditLine>> SearchAsync(
        Caller caller, ListQuery query, DateTimeOffset? from, DateTimeOffset? before, bool refused, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.AuditRead);
        return (await audited.SearchAsync(query, from, before, refused, cancellationToken)).Select(AuditLine.Of);
    }

    public async Task AddAsync(AuditEvent happened)
    {
        try
        {
            await WriteAsync(happened with { What = Cut(happened.What), About = Cut(happened.About) });
        }
        catch (Exception failure) when (Outages.Include(failure))
        {
            LogNotWritten(Log, failure, happened);
        }
    }

    /// <summary>Adds that somebody was refused, unless that is all that he does.</summary>
    public async Task AddProblemAsync(AuditEvent happened)
    {
        using var turn = _problems.AttemptAcquire(happened.Address);
        if (turn.IsAcquired)
        {
            await AddAsync(happened);
        }
    }

    public override void Dispose()
    {
        _problems.Dispose();
        base.Dispose();
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken) =>
        await audited.ForgetAsync(Time.GetUtcNow() - options.Retention, cancellationToken);

    private static string Cut(string text) => ColumnText.Cut(text, MaxLength) + (text.Length > MaxLength ? "…" : "");

    private async Task WriteAsync(AuditEvent happened)
    {
        if (Interlocked.Increment(ref _waiting) > MaxWaiting)
        {
            Interlocked.Decrement(ref _waiting);
            throw new IOException("Too many events wait to be written.");
        }

        var writing = audited.AddAsync(happened);
        _ = writing.ContinueWith(_ => Interlocked.Decrement(ref _waiting), TaskScheduler.Default);
        await writing.WaitAsync(s_patience, Time);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The security log could not be written: {Event}")]
    private static partial void LogNotWritten(ILogger logger, Exception failure, AuditEvent @event);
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
/// <param name="About">What it made or changed, where the path does not say so; or empty.</param>
/// <param name="Outcome">An HTTP status, or <c>wrong</c>.</param>
public sealed record AuditLine(DateTimeOffset Time, string Who, string Address, string What, string About, string Outcome)
{
    internal static AuditLine Of((long Place, AuditEvent Event) logged) => new(
        DateTimeOffset.UnixEpoch.AddTicks(logged.Place * TimeSpan.TicksPerMicrosecond),
        logged.Event.Who, logged.Event.Address, logged.Event.What, logged.Event.About, logged.Event.Outcome);
}
