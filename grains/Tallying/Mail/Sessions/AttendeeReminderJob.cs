namespace Actors.Tallying.Mail;

/// <summary>Looks for due reminders. Each has at least two hours, so a few minutes do not matter.</summary>
internal sealed class AttendeeReminderJob(
    AttendeeReminders reminders,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<AttendeeReminderJob> logger
) : ClusterJob(TimeSpan.FromMinutes(5), scheduler, time, logger)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        reminders.RequestDueAsync(cancellationToken);
}
