using Actors.Jobs;
using Microsoft.Extensions.Hosting;

namespace Actors.ApiKit;

/// <summary>Observes whether one running host is doing anything.</summary>
internal sealed class HostActivity(IServiceProvider services, PendingWork work)
{
    private readonly BackgroundService[] _loops =
    [
        .. services.GetServices<IHostedService>().OfType<BackgroundService>(),
    ];
    private readonly SignalBus _signals = services.GetRequiredService<SignalBus>();

    public DueReminders Reminders { get; } = ActivatorUtilities.CreateInstance<DueReminders>(services);

    /// <summary>How often the host has announced work for its jobs.</summary>
    public long SignalCount => _signals.RaisedCount;

    /// <remarks>
    /// One part can hand work to another that was already checked, so nothing may have begun during the check.
    /// </remarks>
    public bool IsIdle()
    {
        var begun = work.BegunCount + SignalCount;
        return work.IsEmpty && _loops.All(IsIdle) && work.BegunCount + SignalCount == begun;
    }

    public override string ToString() => $"{work} {string.Join(", ", _loops.Where(loop => !IsIdle(loop)))}";

    private static bool IsIdle(BackgroundService loop) =>
        loop switch
        {
            { ExecuteTask: null or { IsCompleted: true } } => true,
            PeriodicService job => job.IsIdle,
            MailSender sender => sender.IsIdle,
            _ => true,
        };
}
