namespace Actors;

/// <summary>A grain whose work takes several writes, and finishes by itself after a crash.</summary>
/// <remarks>
/// A command stores what is to be done with <see cref="BeginAsync"/>. It then calls <see cref="RunStepAsync"/> if its
/// caller needs the result, or else <see cref="ContinueInBackground"/>. Steps do not interleave with commands.
/// </remarks>
/// <typeparam name="TIntent">The stored description of the work. Its size must be bounded.</typeparam>
public abstract partial class DurableWorkGrain<TIntent>(IPersistentState<TIntent> state, ILogger logger)
    : Grain,
        IRemindable
    where TIntent : class
{
    protected const string ResumeReminder = "resume";

    private IGrainTimer? _timer;
    private bool _isWaitingForReminder;

    /// <summary>The intent as last stored, or null. Interleaved calls therefore never see unsaved progress.</summary>
    protected TIntent? Intent { get; private set; }

    protected ILogger Logger { get; } = logger;

    protected WorkStatus Status =>
        PendingIntent switch
        {
            null => WorkStatus.Done,
            _ when _isWaitingForReminder => WorkStatus.Retrying,
            _ => WorkStatus.Running,
        };

    private TIntent? PendingIntent => Intent is { } intent && !IsResult(intent) ? intent : null;

    public sealed override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        Intent = state.RecordExists ? state.State : null;
        if (PendingIntent is not null)
        {
            ContinueInBackground();
        }

        return Task.CompletedTask;
    }

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        ContinueInBackground();
        return Task.CompletedTask;
    }

    /// <summary>
    /// Does a bounded part of the work. It must be idempotent, because it is repeated after a crash or an exception.
    /// </summary>
    protected abstract Task<NextStep> StepAsync(TIntent intent, CancellationToken cancellationToken);

    /// <summary>Returns whether the intent records finished work. It then stays stored, and is not resumed.</summary>
    protected virtual bool IsResult(TIntent intent) => false;

    /// <summary>Stores an intent in place of any other. From then on, the work survives a crash.</summary>
    protected async Task BeginAsync(TIntent intent)
    {
        // Register the reminder first. Otherwise a crash in between would leave an intent that is never resumed.
        await this.RegisterRetryReminderAsync(ResumeReminder);
        await CheckpointAsync(intent);
    }

    /// <summary>Stores the progress of work that has begun.</summary>
    protected async Task CheckpointAsync(TIntent intent)
    {
        await this.StoreAsync(state, intent);
        Intent = intent;
    }

    /// <summary>Runs one step within the current call, and any others in the background.</summary>
    /// <remarks>If the step throws, the caller gets the exception, and the reminder repeats the step.</remarks>
    protected async Task RunStepAsync(CancellationToken cancellationToken)
    {
        var next = NextStep.Later;
        try
        {
            next = PendingIntent is { } intent ? await StepAsync(intent, cancellationToken) : NextStep.None;
        }
        finally
        {
            _isWaitingForReminder = next is NextStep.Later;
        }

        if (next is NextStep.Now)
        {
            ContinueInBackground();
        }
        else if (next is NextStep.None && PendingIntent is not null)
        {
            await ClearIntentAsync();
        }
        else if (next is NextStep.None)
        {
            await this.UnregisterReminderIfExistsAsync(ResumeReminder);
        }
    }

    /// <summary>Runs the remaining steps after the current call has returned.</summary>
    protected void ContinueInBackground()
    {
        var paused = new GrainTimerCreationOptions(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan)
        {
            KeepAlive = true,
        };
        _isWaitingForReminder = false;
        _timer ??= this.RegisterGrainTimer(RunBackgroundStepAsync, paused);
        _timer.Change(TimeSpan.Zero, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Deletes the intent, which also stops unfinished work.</summary>
    protected async Task ClearIntentAsync()
    {
        if (Intent is null)
        {
            return;
        }

        // A reminder without an intent unregisters itself, so a crash between these two writes does no harm.
        await this.ClearIfStoredAsync(state);
        Intent = null;
        await this.UnregisterReminderIfExistsAsync(ResumeReminder);
    }

    /// <summary>
    /// Processes a step's items concurrently, and returns how many failed. They do not stop the rest.
    /// </summary>
    /// <remarks>If so many fail that an outage is likely, it throws, so that the step waits for the reminder.</remarks>
    protected async Task<int> ProcessItemsAsync<TItem>(
        IReadOnlyCollection<TItem> items,
        Func<TItem, Task> process,
        CancellationToken cancellationToken,
        int concurrency = FanOut.DefaultLimit
    )
    {
        var failed = 0;
        await new FanOut(concurrency).RunAsync(items, ProcessAsync, cancellationToken);
        return failed;

        async Task<bool> ProcessAsync(TItem item)
        {
            try
            {
                await process(item);
                return true;
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                failed++;
                LogItemFailed(Logger, exception, this.GetGrainId());
                throw;
            }
        }
    }

    private async Task RunBackgroundStepAsync(CancellationToken cancellationToken)
    {
        try
        {
            await RunStepAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogInterrupted(Logger, exception, this.GetGrainId());
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The work of {Grain} was interrupted. It will be resumed within a minute."
    )]
    private static partial void LogInterrupted(ILogger logger, Exception exception, GrainId grain);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The work of {Grain} failed for an item.")]
    private static partial void LogItemFailed(ILogger logger, Exception exception, GrainId grain);
}
