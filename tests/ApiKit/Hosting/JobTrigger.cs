using System.Reflection;
using Actors.Jobs;
using Microsoft.Extensions.Hosting;

namespace Actors.ApiKit;

/// <summary>Runs background jobs without waiting for their timers.</summary>
internal static class JobTrigger
{
    private static readonly MethodInfo s_runOnce = typeof(PeriodicService).GetMethod(
        "RunOnceAsync",
        BindingFlags.Instance | BindingFlags.NonPublic
    )!;

    /// <summary>Runs the job once. The run may overlap one that the job's timer started.</summary>
    public static Task RunNowAsync(this PeriodicService job) =>
        (Task)s_runOnce.Invoke(job, [TestContext.Current.CancellationToken])!;

    public static Task RunJobAsync<TJob>(this IServiceProvider api)
        where TJob : PeriodicService => api.GetServices<IHostedService>().OfType<TJob>().Single().RunNowAsync();
}
