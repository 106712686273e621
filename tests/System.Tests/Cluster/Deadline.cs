namespace Actors.SystemTests.Cluster;

/// <summary>Ends the waits of a test whose cluster never recovers.</summary>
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
