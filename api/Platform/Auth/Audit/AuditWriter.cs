using System.Collections.Concurrent;

namespace Actors.Api.Auth;

/// <summary>Writes audit events to the database, and keeps failed writes in memory until a retry succeeds.</summary>
internal sealed partial class AuditWriter(AuditStore store, TimeProvider time, ILogger logger)
{
    /// <summary>
    /// The maximum length of each text in an audit event. It fits the description of a token that has the longest
    /// allowed name and every scope.
    /// </summary>
    private const int MaxTextLength = 800;
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentQueue<AuditEvent> _failedEvents = new();
    private int _backlog;

    /// <summary>The number of events that are being written or are waiting for a retry.</summary>
    public int Backlog => Volatile.Read(ref _backlog);

    /// <summary>The exception of the most recent failed write.</summary>
    public Exception? LastException { get; private set; }

    /// <summary>Strips NUL characters and lone surrogates, which PostgreSQL rejects, and truncates the text.</summary>
    public static string Sanitize(string text)
    {
        var valid = Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(ColumnText.Truncate(text, MaxTextLength)));
        return text.Length > MaxTextLength ? $"{valid}…" : valid;
    }

    /// <summary>
    /// Writes an event, and waits at most two seconds for it to be stored. Never throws: a failed write is queued for a
    /// retry.
    /// </summary>
    public async Task WriteAsync(AuditEvent auditEvent)
    {
        Interlocked.Increment(ref _backlog);
        var clean = auditEvent with
        {
            ActorId = ColumnText.Truncate(Sanitize(auditEvent.ActorId)),
            Who = Sanitize(auditEvent.Who),
            Address = Sanitize(auditEvent.Address),
            What = Sanitize(auditEvent.What),
            About = Sanitize(auditEvent.About),
            Details = auditEvent.Details?.Select(part => part with { Text = Sanitize(part.Text) }).ToList(),
            Subjects =
            [
                .. auditEvent
                    .Subjects.Where(subject => subject.Id.Length > 0)
                    .Select(subject => subject with { Id = Sanitize(subject.Id), Name = Sanitize(subject.Name) })
                    .DistinctBy(subject => (subject.Kind, subject.Id)),
            ],
        };

        // A row's timestamp is the time at which it is written, and a retry can happen much later. Prepare a copy for
        // retries whose text says when the event really occurred.
        var forRetry = clean with { About = $"{clean.About} (occurred {time.GetUtcNow():u})".TrimStart() };
        if (!await WaitWithTimeoutAsync(TryWriteAsync(clean, forRetry)))
        {
            CopyToProcessLog(clean);
        }
    }

    /// <summary>Retries the failed writes and returns whether all of them succeeded.</summary>
    public Task<bool> RetryAsync() => WaitWithTimeoutAsync(RetryAllAsync());

    /// <summary>
    /// Copies an event that is not in the database to the process log, so that it is not lost if the process exits.
    /// </summary>
    public void CopyToProcessLog(AuditEvent auditEvent) =>
        LogNotWritten(
            logger,
            auditEvent.Action,
            auditEvent.Who,
            auditEvent.Address,
            auditEvent.What,
            auditEvent.About,
            auditEvent.Outcome
        );

    private async Task<bool> RetryAllAsync()
    {
        var writes = new List<Task<bool>>();
        for (var left = _failedEvents.Count; left > 0 && _failedEvents.TryDequeue(out var failed); left--)
        {
            writes.Add(TryWriteAsync(failed, failed));
        }

        return !(await Task.WhenAll(writes)).Contains(false);
    }

    private async Task<bool> TryWriteAsync(AuditEvent auditEvent, AuditEvent forRetry)
    {
        try
        {
            await store.AddAsync(auditEvent);
            Interlocked.Decrement(ref _backlog);
            return true;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            _failedEvents.Enqueue(forRetry);
            LastException = exception;
            return false;
        }
    }

    private async Task<bool> WaitWithTimeoutAsync(Task<bool> write)
    {
        try
        {
#pragma warning disable VSTHRD003 // This class started the write, which needs no synchronization context.
            return await write.WaitAsync(s_timeout, time);
#pragma warning restore VSTHRD003
        }
        catch (TimeoutException)
        {
            // The write continues, and queues its event for a retry if it fails.
            return false;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The audit log could not be written in time: {Action} by {Who} from {Address}: {What} {About}, {Outcome}"
    )]
    private static partial void LogNotWritten(
        ILogger logger,
        string action,
        string who,
        string address,
        string what,
        string about,
        string outcome
    );
}
