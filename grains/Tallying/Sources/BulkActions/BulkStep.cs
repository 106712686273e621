using System.Collections.Concurrent;

namespace Actors.Tallying.Sources;

/// <summary>Collects the results of one batch, and keeps a ticket that fails from affecting the others.</summary>
/// <remarks>After an outage, a ticket stays pending. After any other error, a retry would fail again.</remarks>
/// <param name="followsDeferred">Whether a ticket of an earlier batch is waiting for a retry.</param>
internal sealed partial class BulkStep(
    BulkItem[] items,
    bool followsDeferred,
    bool isLastAttempt,
    int concurrency,
    Func<BulkItem[], Task> save,
    ILogger logger
)
{
    private readonly ConcurrentDictionary<Guid, BulkItem> _results = new();
    private readonly ILookup<Guid, BulkItem> _selected = items.ToLookup(item => item.Certificate);

    /// <summary>Whether any ticket so far is waiting for a retry.</summary>
    public bool HasDeferred { get; private set; } = followsDeferred;

    /// <summary>How many tickets are changed at once.</summary>
    public int Concurrency => concurrency;

    public BulkItem[] ListItems() =>
        Array.ConvertAll(items, item => _results.GetValueOrDefault(item.Certificate, item));

    public Guid[] ListPending(Func<BulkItem, bool>? filter = null) =>
        [
            .. ListItems()
                .Where(item => item.Outcome is BulkOutcome.Pending && filter?.Invoke(item) is not false)
                .Select(item => item.Certificate),
        ];

    public BulkItem GetSelected(Guid id) => _selected[id].First();

    /// <summary>Stores the changes that are about to be made, so that they still count after a crash.</summary>
    public async Task BeginAsync(IEnumerable<BulkItem> planned)
    {
        var changes = planned.Where(item => item.Outcome is BulkOutcome.Done).ToList();
        foreach (var change in changes)
        {
            _results[change.Certificate] = GetSelected(change.Certificate) with { Begun = BegunChange.From(change) };
        }

        if (changes.Count > 0)
        {
            await SaveAsync();
        }
    }

    /// <remarks>If a begun change is no longer needed, the earlier attempt has made it.</remarks>
    public void Record(BulkItem result)
    {
        var selected = GetSelected(result.Certificate);
        _results[result.Certificate] =
            result.Outcome is BulkOutcome.Unchanged && selected.Begun is { } begun ? begun.Confirm(selected) : result;
    }

    public Task SaveAsync() => save(ListItems());

    /// <summary>Processes tickets in one call, which saves queries. If that fails, repeats it for each one.</summary>
    public async Task RunTogetherAsync(Guid[] ids, Func<Guid[], Task> process, CancellationToken cancellationToken)
    {
        if (ids.Length > 1)
        {
            try
            {
                await process(ids);
                return;
            }
            catch (Exception exception) when (IsFailure(exception, cancellationToken))
            {
                // The ticket that caused the exception fails again below, and is logged then.
            }
        }

        await RunEachAsync(ids, id => process([id]), cancellationToken);
    }

    public Task RunEachAsync(Guid[] ids, Func<Guid, Task> process, CancellationToken cancellationToken)
    {
        return FanOut.RunAndCountAsync(ids, concurrency, TryProcessAsync, cancellationToken);

        async Task<bool> TryProcessAsync(Guid id)
        {
            try
            {
                await process(id);
                return true;
            }
            catch (Exception exception) when (IsFailure(exception, cancellationToken))
            {
                RecordFailure(id, exception);
                return false;
            }
        }
    }

    private static bool IsFailure(Exception exception, CancellationToken cancellationToken) =>
        exception is not OutOfMemoryException && !cancellationToken.IsCancellationRequested;

    private void RecordFailure(Guid id, Exception exception)
    {
        LogFailure(logger, exception, new MaskedUuid(id));
        if (isLastAttempt || Failures.IsCausedByInvalidItem(exception))
        {
            Record(new(id, BulkOutcome.Failed));
        }
        else
        {
            HasDeferred = true;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A bulk action failed for certificate {Certificate}.")]
    private static partial void LogFailure(ILogger logger, Exception exception, MaskedUuid certificate);
}
