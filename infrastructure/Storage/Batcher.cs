using System.Data;
using System.Diagnostics;
using System.Threading.Channels;

namespace Actors.Storage;

/// <summary>
/// Processes items in batches, one batch at a time. Items that arrive while a batch is running go into the next batch.
/// </summary>
public sealed class Batcher<TItem, TResult> : IDisposable
{
    private const int MaxQueueLength = 10_000;

    private readonly Channel<PendingItem> _queue = Channel.CreateBounded<PendingItem>(
        new BoundedChannelOptions(MaxQueueLength) { SingleReader = true }
    );
    private readonly Func<List<TItem>, Task<TResult[]>> _processBatch;
    private readonly Func<Task>? _beforeBatch;
    private readonly Task _loop;

    /// <param name="run">
    /// Processes a batch and returns one result per item, in order. If it throws <see cref="RowRefusedException"/>, the
    /// items are retried in smaller batches.
    /// </param>
    /// <param name="beforeBatch">Delays a batch, so that it collects more items. If it throws, the batch fails.</param>
    public Batcher(Func<List<TItem>, Task<TResult[]>> run, int maxSize = 500, Func<Task>? beforeBatch = null)
    {
        _processBatch = run;
        _beforeBatch = beforeBatch;

        // The loop outlives the request that creates the batcher, so it must not inherit that request's context.
        using var flow = ExecutionContext.SuppressFlow();
        _loop = Task.Run(() => ProcessQueueAsync(maxSize));
    }

    /// <summary>Queues an item and returns its result. Waits for space if the queue is full.</summary>
    public async Task<TResult> AddAsync(TItem item)
    {
        var pending = new PendingItem(
            item,
            new TaskCompletionSource<TResult>(TaskCreationOptions.RunContinuationsAsynchronously),
            Activity.Current
        );
        await _queue.Writer.WriteAsync(pending);
        return await pending.Result.Task;
    }

    public void Dispose()
    {
        _queue.Writer.TryComplete();
#pragma warning disable VSTHRD002 // The loop runs on the thread pool, so blocking here cannot deadlock.
        _loop.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
    }

    private static void Fail(List<PendingItem> batch, Exception exception) =>
        batch.ForEach(pending => pending.Result.TrySetException(exception));

    private async Task ProcessQueueAsync(int maxSize)
    {
        while (await _queue.Reader.WaitToReadAsync())
        {
            // The first item resumes this loop ahead of all other work, so a busy process would run batches of one.
            // Yielding lets the requests that are already waiting for a thread add their items.
            await Task.Yield();
            try
            {
                if (_beforeBatch is not null)
                {
                    await _beforeBatch();
                }

                await RunBatchAsync(TakeBatch(maxSize));
            }
            catch (Exception exception)
            {
                // If the loop ended, every later caller would wait forever.
                Fail(TakeBatch(maxSize), exception);
            }
        }
    }

    private List<PendingItem> TakeBatch(int maxSize)
    {
        var batch = new List<PendingItem>();
        while (batch.Count < maxSize && _queue.Reader.TryRead(out var next))
        {
            batch.Add(next);
        }

        return batch;
    }

    private async Task RunBatchAsync(List<PendingItem> batch)
    {
        try
        {
            StatementSpans.SetParentSpans(batch.Select(pending => pending.Caller));
            var results = await _processBatch(batch.ConvertAll(pending => pending.Item));
            for (var i = 0; i < batch.Count; i++)
            {
                batch[i].Result.SetResult(results[i]);
            }
        }
        catch (IOException exception)
            when (exception is RowRefusedException or DatabaseDamagedException && batch.Count > 1)
        {
            // One item that is invalid, or needs a damaged page, fails the whole batch. Halve it until that is
            // isolated.
            await RunBatchAsync(batch[..(batch.Count / 2)]);
            await RunBatchAsync(batch[(batch.Count / 2)..]);
        }
        catch (Exception exception)
        {
            Fail(batch, exception);
        }
    }

    private sealed record PendingItem(TItem Item, TaskCompletionSource<TResult> Result, Activity? Caller);
}
