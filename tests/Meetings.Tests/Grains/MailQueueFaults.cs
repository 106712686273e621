namespace Actors.Meetings.Tests.Grains;

/// <summary>Injects failures into the mail queue.</summary>
internal sealed class MailQueueFaults
{
    /// <summary>Whether enqueuing fails without storing the mail.</summary>
    public bool ShouldFailEnqueue { get; set; }

    /// <summary>Whether a mail is stored but then reported as failed.</summary>
    public bool ShouldFailAfterStoring { get; set; }

    /// <summary>Replaces the mail store with the fault-injecting one.</summary>
    public void Install(IServiceCollection services) =>
        services.AddSingleton<MailStore>(provider => new Store(
            provider.GetRequiredService<Tables>(),
            provider.GetServices<IMailFailureRecorder>(),
            this,
            provider.GetRequiredService<TimeProvider>()
        ));

    private sealed class Store(
        Tables tables,
        IEnumerable<IMailFailureRecorder> recorders,
        MailQueueFaults faults,
        TimeProvider time
    ) : MailStore(tables, recorders, time)
    {
        public override async ValueTask<bool> EnqueueAsync(
            PreparedMail mail,
            DateTimeOffset dueAt,
            CancellationToken cancellationToken
        )
        {
            ThrowIf(faults.ShouldFailEnqueue);
            var isNew = await base.EnqueueAsync(mail, dueAt, cancellationToken);
            ThrowIf(faults.ShouldFailAfterStoring);
            return isNew;
        }

        private static void ThrowIf(bool fails)
        {
            if (fails)
            {
                throw new DependencyUnavailableException("No space left on device.");
            }
        }
    }
}
