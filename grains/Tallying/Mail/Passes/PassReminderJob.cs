using Actors.Operations;

namespace Actors.Tallying.Mail;

/// <summary>Starts the daily runs of <see cref="PassReminders"/>. Each event has its own time zone.</summary>
internal sealed class PassReminderJob(
    PassReminders reminders,
    DateGuard dates,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<PassReminderJob> logger
) : ClusterJob(TimeSpan.FromMinutes(5), scheduler, time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        // With a wrong date, holders would be reminded months early, and not again when it matters.
        if (!await dates.IsInDoubtAsync(cancellationToken))
        {
            await reminders.RunDueAsync(cancellationToken);
        }
    }
}
