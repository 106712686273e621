namespace Actors.Api.Notifications;

/// <summary>Lets staff edit scheduled messages, and skip or end the dates of a series.</summary>
internal sealed class MessageScheduleService(
    MessageSchedule schedule,
    PushHistory history,
    StaffActions actions,
    IServiceProvider services
)
{
    public ValueTask<ImmutableArray<ScheduledTitle>> ListTitlesAsync(
        Caller caller,
        string? topicId,
        string? group,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PushScopes.Manage);
        return schedule.ListTitlesAsync(topicId, group, cancellationToken);
    }

    public ValueTask<int> CountDatesAsync(
        Caller caller,
        string series,
        DateTimeOffset from,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PushScopes.Manage);
        return schedule.CountDatesAsync(series, from, cancellationToken);
    }

    /// <inheritdoc cref="MessageSchedule.ListExceptionsAsync"/>
    public Task<ImmutableArray<DateTimeOffset>> ListExceptionsAsync(
        Caller caller,
        string reference,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, PushScopes.Manage);
        return schedule.ListExceptionsAsync(reference, cancellationToken);
    }

    public Task EditNotificationAsync(Caller caller, string reference, MessageEdit edit, bool includesFollowing) =>
        ChangeAsync(caller, PushAudit.EditNotification, reference, async message =>
        {
            // The recipients cannot change, so any will do for validating the text.
            var request = NewNotification.From(edit.After.Text) with { Everyone = true };
            if (RequestBodies.GetValidationError(request, services) is { } error)
            {
                throw ProblemException.ForField(ProblemException.WholeBody, error);
            }

            if (!message.Editable)
            {
                return false;
            }

            var outcome = await schedule.EditAsync(reference, edit, includesFollowing, CancellationToken.None);
            return outcome is MessageEditOutcome.InvalidTimes
                ? throw new ProblemException(
                    Problem.Invalid,
                    Translatable("Each scheduled time must be in the future, and before “Relevant until”.")
                )
                : outcome is MessageEditOutcome.Saved;
        });

    public Task SkipNotificationAsync(Caller caller, string reference) =>
        ChangeAsync(caller, PushAudit.SkipNotification, reference, _ =>
            schedule.TrySetSkippedAsync(reference, isSkipped: true, CancellationToken.None)
        );

    public Task UnskipNotificationAsync(Caller caller, string reference) =>
        ChangeAsync(caller, PushAudit.UnskipNotification, reference, _ =>
            schedule.TrySetSkippedAsync(reference, isSkipped: false, CancellationToken.None)
        );

    /// <summary>Deletes the unsent dates of a message's series from a time on.</summary>
    public Task EndNotificationSeriesAsync(Caller caller, string reference, DateTimeOffset from) =>
        ChangeAsync(caller, PushAudit.EndNotificationSeries, reference, async message =>
        {
            var series = message.SeriesId ?? throw new ProblemException(PushProblems.NotificationUnknown);
            await schedule.EndSeriesAsync(series, from, CancellationToken.None);
            return true;
        });

    private Task<MessageReport> ChangeAsync(
        Caller caller,
        AuditAction action,
        string reference,
        Func<ListedMessage, Task<bool>> tryChange
    ) => actions.RunAsync(caller, action, PushScopes.Send, ColumnText.Truncate(reference), async () =>
        {
            var report = await history.FindMessageAsync(reference, CancellationToken.None)
                ?? throw new ProblemException(PushProblems.NotificationUnknown);
            return await tryChange(report.Message)
                ? report
                : throw new ProblemException(
                    Problem.Conflict,
                    Translatable("Nothing was changed, because this message has already been sent or stopped.")
                );
        });
}
