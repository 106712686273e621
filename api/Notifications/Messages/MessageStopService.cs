namespace Actors.Api.Notifications;

/// <summary>Stops messages that are scheduled or still being sent, and withdraws public ones.</summary>
internal sealed class MessageStopService(
    MessageStore messages,
    PushHistory history,
    IGrainFactory grains,
    StaffActions actions,
    TimeProvider time
)
{
    public Task StopNotificationAsync(Caller caller, string reference) =>
        actions.RunAsync(
            caller,
            PushAudit.StopNotification,
            PushScopes.Send,
            ColumnText.Truncate(reference),
            async () =>
            {
                Ids.EnsureValid(reference, nameof(reference));
                await StopSendingAsync(reference);

                var report = await history.FindMessageAsync(reference, CancellationToken.None)
                    ?? throw new ProblemException(PushProblems.NotificationUnknown);
                return report.Message.Status is PushMessageStatus.Stopped
                    ? report
                    : throw new ProblemException(PushProblems.NotificationFinished);
            }
        );

    public Task WithdrawNotificationAsync(Caller caller, string reference) =>
        actions.RunAsync(
            caller,
            PushAudit.WithdrawNotification,
            PushScopes.Send,
            ColumnText.Truncate(reference),
            async () =>
            {
                Ids.EnsureValid(reference, nameof(reference));
                if (!await messages.TryWithdrawAsync(reference, CancellationToken.None))
                {
                    throw new ProblemException(PushProblems.NotificationUnknown);
                }

                await StopSendingAsync(reference);
                return reference;
            }
        );

    private async Task StopSendingAsync(string reference)
    {
        var queues = await messages.StopAsync(reference, time.GetUtcNow(), CancellationToken.None);
        await Task.WhenAll(queues.Select(queue => grains.GetPushQueueGrain(queue).ReloadAsync()));
    }
}
