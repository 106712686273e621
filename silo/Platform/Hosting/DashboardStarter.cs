using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Silo.Hosting;

/// <summary>Starts the dashboard's collection of counters when this silo's page is first opened.</summary>
/// <remarks>
/// The collection switches on all of Orleans' instruments and walks every activation once a second. Orleans has no
/// option for it, so this class takes its internal <c>DashboardHost</c> out of the silo's lifecycle.
/// </remarks>
internal sealed class DashboardStarter(IServiceProvider services, Type hostType) : IIncomingGrainCallFilter
{
    private int _isStarted;

    /// <summary>Call it after <c>AddDashboard</c>.</summary>
    public static void Register(IServiceCollection services)
    {
        var fromHost = services.SkipWhile(service => service.ServiceType.Name is not "DashboardHost").ToList();
        var hostType = fromHost[0].ServiceType;
        services.Remove(
            fromHost.First(service => service.ServiceType == typeof(ILifecycleParticipant<ISiloLifecycle>))
        );
        services.AddSingleton<IIncomingGrainCallFilter>(provider => new DashboardStarter(provider, hostType));
    }

    public Task Invoke(IIncomingGrainCallContext context) =>
        context.MethodName is "GetCounters" && Interlocked.Exchange(ref _isStarted, 1) == 0
            ? StartAndInvokeAsync(context)
            : context.Invoke();

    private async Task StartAndInvokeAsync(IIncomingGrainCallContext context)
    {
        var lifecycle = new SiloLifecycleSubject(NullLogger<SiloLifecycleSubject>.Instance);
        ((ILifecycleParticipant<ISiloLifecycle>)services.GetRequiredService(hostType)).Participate(lifecycle);
        await lifecycle.OnStart(CancellationToken.None);
        await context.Invoke();
    }
}
