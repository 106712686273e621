namespace Actors.Grains.Tests.Meetings;

/// <summary>A mail queue that can be told to fail.</summary>
internal sealed class FaultyMails
{
    /// <summary>Nothing is taken.</summary>
    public bool Refuses { get; set; }

    /// <summary>What is taken is told as failed.</summary>
    public bool LosesAnswers { get; set; }

    /// <summary>Puts itself between the queue and its storage.</summary>
    public void Install(IServiceCollection services) =>
        services.AddSingleton<MailStore>(provider => new Store(provider.GetRequiredService<Tables>(), this));

    private sealed class Store(Tables tables, FaultyMails faults) : MailStore(tables)
    {
        public override async ValueTask<bool> EnqueueAsync(
            string id,
            byte[] payload,
            DateTimeOffset dueAt,
            CancellationToken cancellationToken
        )
        {
            ThrowIf(faults.Refuses);
            var isNew = await base.EnqueueAsync(id, payload, dueAt, cancellationToken);
            ThrowIf(faults.LosesAnswers);
            return isNew;
        }

        private static void ThrowIf(bool fails)
        {
            if (fails)
            {
                throw new IOException("No space left on device.");
            }
        }
    }
}
