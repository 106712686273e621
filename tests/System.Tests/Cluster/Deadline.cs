namespace Actors.SystemTests.Cluster;

/// <summary>Cancels a test's waits if its cluster does not recover in time.</summary>
internal static class Deadline
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(3);

    public static CancellationTokenSource Start()
    {
        var deadline = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        deadline.CancelAfter(s_timeout);
        return deadline;
    }
}
