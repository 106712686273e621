namespace Actors.Api;

/// <summary>Lets a request wait for work that a grain does in the background.</summary>
public static class WorkPolling
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan s_maxPause = TimeSpan.FromMilliseconds(200);

    /// <summary>Waits until the work is done, has to be retried, or has taken <paramref name="maxWait"/>.</summary>
    public static async Task<WorkProgress> WaitAsync(
        Func<Task<WorkProgress>> getProgress,
        TimeSpan maxWait,
        IProgress<WorkProgress>? observer = null
    )
    {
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
