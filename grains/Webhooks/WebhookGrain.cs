using Actors.Operations;
using Actors.Tallying;

namespace Actors.Webhooks;

/// <inheritdoc cref="IWebhookGrain"/>
/// <remarks>It holds nothing that is not in the tables: what was posted but not recorded when its process died is posted again.</remarks>
internal sealed partial class WebhookGrain(
    WebhookStore hooks,
    WebhookQueue queue,
    WebhookSender sender,
    ITallyLog tallyLog,
    TallyEvents scans,
    MailQueue mails,
    IHostApplicationLifetime lifetime,
    IOptions<WebhookOptions> options,
    IOptions<TallyingOptions> tallying,
    WebhookInstruments instruments,
    SkippedItems skipped,
    TimeProvider time,
    ILogger<WebhookGrain> log
) : Grain, IWebhookGrain
{
    private const int Batch = 200;
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(1);

    /// <summary>The waits after the first, second, … failure in a row: 24 hours and 43 minutes in all.</summary>
    private static readonly int[] s_retrySeconds =
    [
        5,
        30,
        120,
        600,
        1_800,
        3_600,
        7_200,
        14_400,
        14_400,
        21_600,
        25_200,
    ];

    private readonly CancellationToken _stopping = lifetime.ApplicationStopping;
    private IGrainTimer? _timer;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _timer = this.RegisterGrainTimer(
            TickAsync,
            new GrainTimerCreationOptions(TimeSpan.Zero, s_interval) { Interleave = true }
        );
        return Task.CompletedTask;
    }

    public Task WakeAsync() => Task.CompletedTask;

    /// <summary>One batch per tick, so that a backlog does not hold up a deactivation.</summary>
    private async Task TickAsync()
    {
        try
        {
            if (await hooks.FindAsync(this.GetId(), _stopping) is not { } hook)
            {
                DeactivateOnIdle();
                return;
            }

            await skipped.RunOrSkipAsync(nameof(WebhookGrain), $"the scans for webhook {hook.Id}", () =>
                QueueScansAsync(hook)
            );
            if (hook.Enabled && (hook.RetryAt is null || hook.RetryAt <= time.GetUtcNow()) && await SendAsync(hook))
            {
                _timer!.Change(TimeSpan.Zero, s_interval);
            }
        }
        catch (IOException failure)
        {
            LogInterrupted(this.GetId(), failure.Message);
            _timer!.Change(5 * s_interval, s_interval);
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // the next activation goes on
        }
    }

    private async Task QueueScansAsync(Webhook hook)
    {
        var end = hook.FollowsScans ? await tallyLog.FindEndAsync(_stopping) : 0;
        for (var cursor = hook.TallyCursor; cursor < end; )
        {
            (var events, cursor) = await scans.ReadAsync(cursor, end, Batch, tallying.Value.LateAfter, _stopping);
            await queue.AddAsync(hook.Id, events, cursor, _stopping);
        }
    }

    /// <summary>Posts for a second at most, up to the first failure, and records it in one write; true when more can be sent at once.</summary>
    private async Task<bool> SendAsync(Webhook hook)
    {
        var waiting = await queue.ReadWaitingAsync(hook.Id, Batch, _stopping);
        if (waiting.IsEmpty)
        {
            return false;
        }

        var (attempts, began) = (new List<WebhookAttempt>(), time.GetTimestamp());
        do
        {
            attempts.Add(await sender.SendAsync(hook, waiting[attempts.Count], _stopping));
            instruments.Posts.Count(attempts[^1].IsDelivered ? "Done" : "Failed");
        } while (
            attempts[^1].IsDelivered && attempts.Count < waiting.Length && time.GetElapsedTime(began) < s_interval
        );

        if (attempts[0].IsDelivered && hook.Failures > 0)
        {
            hook = hook with { Failures = 0, RetryAt = null };
            await hooks.SetFailuresAsync(hook, CancellationToken.None);
        }

        await queue.RecordAsync(hook.Id, attempts, CancellationToken.None);
        if (!attempts[^1].IsDelivered)
        {
            await FailAsync(hook, attempts[^1].Answer);
            return false;
        }

        return attempts.Count < waiting.Length || waiting.Length == Batch;
    }

    private async Task FailAsync(Webhook hook, string answer)
    {
        DateTimeOffset? retryAt =
            hook.Failures < s_retrySeconds.Length ? time.GetUtcNow().AddSeconds(s_retrySeconds[hook.Failures]) : null;
        if (retryAt is not null)
        {
            LogFailed(hook.Id, answer, retryAt);
        }
        else if ((await hooks.FindAsync(hook.Id, _stopping))?.Version == hook.Version)
        {
            // the mail first: queued again after a crash, it has the same id
            await skipped.RunOrSkipAsync(nameof(WebhookGrain), $"the email about webhook {hook.Id}", async () =>
                await mails.EnqueueAsync(SwitchedOffMail(hook, answer), _stopping)
            );
            LogSwitchedOff(hook.Id, answer);
        }

        await hooks.SetFailuresAsync(
            hook with
            {
                Failures = hook.Failures + 1,
                RetryAt = retryAt,
                Enabled = retryAt is not null,
            },
            CancellationToken.None
        );
    }

    private OutgoingMail SwitchedOffMail(Webhook hook, string answer) =>
        new(
            $"webhook-{hook.Id}-{hook.Version}",
            [MailAddresses.Parse(hook.Email)],
            $"Webhook désactivé / switched off: {hook.Name}",
            $"""
            Le webhook « {hook.Name} » a été désactivé : {new Uri(
                hook.Url
            ).Host} n’accepte plus d’événements depuis un jour (dernier résultat : {answer}).
            Ils sont conservés {options.Value.Retention.Days} jours. Réparez le destinataire, puis réactivez le webhook : il rattrapera son retard.

            The webhook "{hook.Name}" was switched off: {new Uri(
                hook.Url
            ).Host} has accepted no event for a day (last result: {answer}).
            Events are kept for {options.Value.Retention.Days} days. Repair the receiver, then switch the webhook on again: it will catch up.

            {hook.Site}/console/webhooks/{hook.Id}
            """
        );

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Webhook {Hook} failed ({Answer}); the next attempt is at {RetryAt:u}."
    )]
    private partial void LogFailed(string hook, string answer, DateTimeOffset? retryAt);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Webhook {Hook} failed for a day ({Answer}) and is switched off: see /console/webhooks."
    )]
    private partial void LogSwitchedOff(string hook, string answer);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Webhook {Hook} waits for the storage: {Problem}")]
    private partial void LogInterrupted(string hook, string problem);
}
