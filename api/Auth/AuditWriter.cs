using System.Collections.Concurrent;

namespace Actors.Api.Auth;

/// <summary>Writes audit events, and keeps those that the database did not take until a retry succeeds.</summary>
internal sealed partial class AuditWriter(AuditLog store, TimeProvider time, ILogger log)
{
    /// <summary>Room for a token with the longest name and every scope.</summary>
    private const int MaxLength = 800;
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentQueue<AuditEvent> _failed = new();
    private int _backlog;

    /// <summary>How many events are being written or wait for a retry.</summary>
    public int Backlog => Volatile.Read(ref _backlog);

    /// <summary>Why the most recent failed write failed.</summary>
    public Exception? LastFailure { get; private set; }

    /// <summary>Strips NUL characters and lone surrogates, which PostgreSQL refuses, and truncates.</summary>
    public static string Clean(string text)
    {
        var valid = Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(ColumnText.Cut(text, MaxLength)));
        return text.Length > MaxLength ? $"{valid}…" : valid;
    }

    /// <summary>Returns when the event is durable, or after a failure or a timeout. It never throws.</summary>
    public async Task WriteAsync(AuditEvent happened)
    {
        Interlocked.Increment(ref _backlog);
        var clean = new AuditEvent(
            Clean(happened.Who),
            Clean(happened.Address),
            Clean(happened.What),
            Clean(happened.About),
            happened.Outcome
        );

        // A row has the time of its write, so a retried event carries its own.
        var forRetry = clean with { About = $"{clean.About} (occurred {time.GetUtcNow():u})".TrimStart() };
        if (!await WaitAsync(TryWriteAsync(clean, forRetry)))
        {
            CopyToProcessLog(clean);
        }
    }

    /// <summary>Retries the failed events; returns whether all of them are written now.</summary>
    public Task<bool> RetryAsync() => WaitAsync(RetryAllAsync());

    /// <summary>This copy is the only one if the process ends before the database is back.</summary>
    public void CopyToProcessLog(AuditEvent happened) => LogNotWritten(log, happened);

    private async Task<bool> RetryAllAsync()
    {
        var writes = new List<Task<bool>>();
        for (var left = _failed.Count; left > 0 && _failed.TryDequeue(out var failed); left--)
        {
            writes.Add(TryWriteAsync(failed, failed));
        }

        return !(await Task.WhenAll(writes)).Contains(false);
    }

    private async Task<bool> TryWriteAsync(AuditEvent happened, AuditEvent forRetry)
    {
        try
        {
            await store.AddAsync(happened);
            Interlocked.Decrement(ref _backlog);
            return true;
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            _failed.Enqueue(forRetry);
            LastFailure = failure;
            return false;
        }
    }

    private async Task<bool> WaitAsync(Task<bool> write)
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "The security log could not be written: {Event}")]
    private static partial void LogNotWritten(ILogger logger, AuditEvent @event);
}
