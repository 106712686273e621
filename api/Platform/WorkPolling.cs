namespace Actors.Api;

/// <summary>Lets a request wait for work that a grain does in the background.</summary>
public static class WorkPolling
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan s_maxPause = TimeSpan.FromMilliseconds(200);

    /// <summary>Waits for as long as the work advances, for a caller that needs its result.</summary>
    /// <exception cref="ProblemException">An outage delays the work.</exception>
    public static async Task WaitUntilDoneAsync(Func<Task<WorkProgress>> getProgress, IProgress<WorkProgress>? observer)
    {
        var delayed = Translatable("An outage interrupted this action. It continues by itself.");
        try
        {
            if (await WaitAsync(getProgress, TimeSpan.MaxValue, observer) is not { Status: WorkStatus.Done })
            {
                throw new ProblemException(Problem.Unavailable, delayed);
            }
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            throw new ProblemException(Problem.Unavailable, delayed) { Cause = exception };
        }
    }

    /// <summary>Waits until the work is done, has to be retried, or has taken <paramref name="maxWait"/>.</summary>
    public static async Task<WorkProgress> WaitAsync(
        Func<Task<WorkProgress>> getProgress,
        TimeSpan maxWait,
        IProgress<WorkProgress>? observer = null
    )
    {
        RequestTimer.MarkAsLongRunning();
        var startedAt = TimeProvider.System.GetTimestamp();
        var pause = s_firstPause;
        var progress = await getProgress();
        while (progress.Status is WorkStatus.Running && TimeProvider.System.GetElapsedTime(startedAt) < maxWait)
        {
            observer?.Report(progress);
            await Task.Delay(pause, TimeProvider.System);
            pause = pause * 2 < s_maxPause ? pause * 2 : s_maxPause;
            progress = await getProgress();
        }

        return progress;
    }
}
