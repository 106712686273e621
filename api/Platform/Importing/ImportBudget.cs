namespace Actors.Api.Importing;

/// <summary>Shares a part of the heap between the files of all imports and previews in this process.</summary>
/// <remarks>
/// Work on a file waits until its estimated memory is free. A page that only shows a file must not make others wait
/// for hours, so it is closed when its memory is needed. A file that exceeds the whole budget runs alone.
/// </remarks>
/// <param name="capacityBytes">The memory for all files together.</param>
internal sealed class ImportBudget(long capacityBytes)
{
    private const double HeapShare = 0.6;
    private const int BytesPerPermit = 1 << 10;
    private const int MaxQueued = 100;

    /// <summary>
    /// A row can take 20 bytes in a file, and 2 kB in a plan with the record that it is compared with.
    /// </summary>
    private const int MemoryPerFileByte = 100;

    /// <summary>The estimate for a file at the limits of size and rows.</summary>
    private const long MaxFileMemory = 256 << 20;

    private readonly FairQueue _queue = new((int)(capacityBytes / BytesPerPermit), MaxQueued, _ => int.MaxValue);
    private readonly Lock _lock = new();

    /// <summary>The files that pages show, least recently used first.</summary>
    private readonly List<IdleFile> _idle = [];
    private long _workingBytes;

    /// <summary>The part of the budget that the largest file leaves to small ones.</summary>
    private long ReserveBytes => capacityBytes / 8;

    public static ImportBudget ForHeap() => new((long)(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes * HeapShare));

    /// <summary>Waits for the memory to work on a file, and closes idle files to free it.</summary>
    /// <returns>A lease that must be disposed once.</returns>
    /// <exception cref="ProblemException">The queue is full.</exception>
    public async Task<IDisposable> AcquireAsync(QueueCaller caller, long fileBytes, CancellationToken cancellationToken)
    {
        var bytes = Math.Min(fileBytes * MemoryPerFileByte, Math.Min(MaxFileMemory, capacityBytes - ReserveBytes));
        var permits = Math.Max(1, (int)(bytes / BytesPerPermit));
        var turn = await _queue.TryAcquireAsync(caller, permits, cancellationToken)
            ?? throw new ProblemException(Problem.Busy);
        Interlocked.Add(ref _workingBytes, bytes);

        // A page that fails to close has ended, and so has freed its memory too.
        var closing = Task.WhenAll(TakeExcess().Select(file => file.CloseAsync()));
        await closing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return new Lease(this, turn, bytes);
    }

    /// <summary>Counts a file that a page shows, until it is removed or closed.</summary>
    public void AddIdle(IdleFile file)
    {
        lock (_lock)
        {
            _idle.Add(file);
        }
    }

    public void RemoveIdle(IdleFile file)
    {
        lock (_lock)
        {
            _idle.Remove(file);
        }
    }

    private List<IdleFile> TakeExcess()
    {
        lock (_lock)
        {
            var free = Math.Max(capacityBytes - Interlocked.Read(ref _workingBytes), ReserveBytes);
            var excess = new List<IdleFile>();
            foreach (var file in Enumerable.Reverse(_idle))
            {
                if (file.Bytes <= free)
                {
                    free -= file.Bytes;
                }
                else
                {
                    excess.Add(file);
                }
            }

            _idle.RemoveAll(excess.Contains);
            return excess;
        }
    }

    private sealed class Lease(ImportBudget budget, IDisposable turn, long bytes) : IDisposable
    {
        public void Dispose()
        {
            Interlocked.Add(ref budget._workingBytes, -bytes);
            turn.Dispose();
        }
    }
}

/// <summary>A file that a page holds in memory while it waits for the user.</summary>
/// <param name="CloseAsync">Makes the page let go of the file.</param>
internal sealed record IdleFile(long Bytes, Func<Task> CloseAsync);
