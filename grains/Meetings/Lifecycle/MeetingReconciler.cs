using Actors.Webhooks;

namespace Actors.Meetings;

/// <summary>Brings everything that follows from a meeting's stored state in line with that state.</summary>
/// <remarks>
/// This is the one place for the side effects of a change. An effect looks only at the state and the time,
/// never at the command, and must be safe to repeat. If it is due later, <see cref="GetNextDueTime"/> says when.
/// </remarks>
internal sealed class MeetingReconciler(
    Tables tables,
    MeetingIndexer indexer,
    MeetingWebhooks webhooks,
    InvitationOutbox outbox,
    MeetingPushes pushes,
    OutcomeAnnouncer outcomes,
    DeclineReporter declines,
    TimeProvider time
)
{
    /// <summary>The longest time between two runs. Each reminder also applies the retention periods.</summary>
    private static readonly TimeSpan s_maxInterval = TimeSpan.FromDays(1);

    /// <summary>Returns the state with marks for what was sent, or the same instance if nothing was.</summary>
    public async Task<MeetingState> ReconcileAsync(Guid meetingId, MeetingState state)
    {
        if (state.Meeting is null)
        {
            var removal = await indexer.PrepareRemovalAsync(meetingId);
            return await WriteWithPendingAsync(meetingId, state, removal.Append(MeetingHistory.Delete(meetingId)));
        }

        state = await outcomes.CompleteEvidenceAsync(meetingId, state);
        state = await WriteWithPendingAsync(meetingId, state, await indexer.PrepareUpdateAsync(meetingId, state));
        state = await outcomes.AnnounceAsync(meetingId, state);
        state = await pushes.ReconcileAsync(meetingId, state);
        state = await outbox.QueuePendingAsync(meetingId, state);
        state = await outbox.QueueDueRemindersAsync(meetingId, state);
        return await declines.ReconcileAsync(meetingId, state);
    }

    /// <inheritdoc cref="OutcomeAnnouncer.PrepareMoveAsync"/>
    public Task<MeetingState> PrepareMoveAsync(Guid meetingId, MeetingState state, DateTimeOffset start) =>
        outcomes.PrepareMoveAsync(meetingId, state, start);

    /// <summary>Returns when to reconcile again, or null if nothing is stored.</summary>
    public DateTimeOffset? GetNextDueTime(MeetingState state)
    {
        var latest = time.GetUtcNow() + s_maxInterval;
        if (state.Meeting is null)
        {
            return state.ErasedAt is null ? null : latest;
        }

        DateTimeOffset?[] dueTimes =
        [
            latest,
            pushes.GetNextDueTime(state),
            outbox.GetNextReminderTime(state),
            declines.GetNextDueTime(state),
            outcomes.GetNextDueTime(state),
        ];
        return dueTimes.Min();
    }

    /// <summary>
    /// Returns whether an observation has to be reconciled, which is only so if it can change the outcome.
    /// </summary>
    public bool HasNews(MeetingState state)
    {
        if (state.Meeting is null)
        {
            return false;
        }

        // A late join needs the reminder, because no poll reports that the person never got in.
        var hasLateJoin = state.Evidence.Announced is not null && JoinChecks.FindDueTime(state) is not null;
        return hasLateJoin || outcomes.FindNews(state) is not null;
    }

    /// <summary>Makes the new attendees findable. Call it before storing an observation.</summary>
    public Task IndexArrivalsAsync(Guid meetingId, MeetingState before, MeetingState after) =>
        indexer.AddAttendeesAsync(meetingId, after.GetAttendance().Skip(before.GetAttendance().Length));

    /// <summary>Writes the rows with the pending history and events, and returns the state without those.</summary>
    /// <remarks>With one transaction, the receiver of an event always finds the meeting's rows up to date.</remarks>
    private async Task<MeetingState> WriteWithPendingAsync(
        Guid meetingId,
        MeetingState state,
        IEnumerable<SqlStatement> rows
    )
    {
        string[] signals = state.PendingEvents is null ? [] : [WebhookOutbox.SignalName];
        SqlStatement[] statements =
        [
            .. MeetingHistory.SavePending(meetingId, state),
            .. rows,
            webhooks.QueuePending(state),
        ];
        await tables.WriteAndSignalAsync(signals, statements, CancellationToken.None);
        return state is { PendingHistory: null, PendingEvents: null }
            ? state
            : state with
            {
                PendingHistory = null,
                PendingEvents = null,
            };
    }
}
