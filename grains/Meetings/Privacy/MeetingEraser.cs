namespace Actors.Meetings;

/// <summary>Removes what is kept outside a meeting's state about data that is erased or has expired.</summary>
/// <remarks>
/// <see cref="MeetingReconciler"/> cannot do this, because the new state no longer says what there was. Call each
/// method before the write that removes the data, so that a crash leaves the work to the next attempt.
/// </remarks>
internal sealed class MeetingEraser(
    MeetingExpiry expiry,
    RecordingRemover recordings,
    MeetingPushes pushes,
    WaitingInvitations waiting,
    OutcomeAnnouncer outcomes,
    MeetingIndexer indexer,
    RestoreGate gate,
    MeetingHistory history,
    IOptions<PublicOptions> organisation,
    TimeProvider time
)
{
    /// <summary>An erasure also covers recordings that a fast BigBlueButton clock dated in the future.</summary>
    private static readonly TimeSpan s_maxBbbClockSkew = TimeSpan.FromHours(12);

    /// <summary>Returns the state of the erased meeting.</summary>
    public async Task<MeetingState> EraseMeetingAsync(Guid meetingId, MeetingState state)
    {
        // A restore closes a meeting that was erased after the backup, which must not count as a cancellation.
        if (gate.IsOpen)
        {
            await CountAsync(meetingId, state);
        }

        var now = time.GetUtcNow();
        await pushes.DeleteAsync(meetingId, state.Links);
        await recordings.QueueDeletionAsync(meetingId, state.GetMeeting(), now + s_maxBbbClockSkew, isErasure: true);
        return new MeetingState { ErasedAt = now };
    }

    /// <summary>Finds the hosts' waiting emails, which name guests, and makes new ones pending in their place.</summary>
    /// <remarks>Store the returned state before erasing the emails, or a crash would lose an invitation.</remarks>
    public async Task<(MeetingState State, List<string> MailIds)> ReplaceHostEmailsAsync(
        Guid meetingId,
        MeetingState state
    )
    {
        List<string> mailIds = [];
        foreach (var host in state.Links.Where(link => link.Content.Role is MeetingRole.Agent))
        {
            var emails = await waiting.FindAsync(meetingId, host, beforeSequence: host.Sequence + 1);
            mailIds.AddRange(emails.Ids);
            if (emails.Ids.Count > 0 && (host.Revoked is null || emails.IncludesCancellation))
            {
                state = state.WithLink(host.ReplaceInvitation(isFirst: emails.IncludesFirst));
            }
        }

        return (state, mailIds);
    }

    public Task EraseEmailsAsync(List<string> mailIds) => waiting.EraseAsync(mailIds);

    public async Task EraseParticipantAsync(Guid meetingId, StoredMeeting meeting, ParticipantErasure erasure)
    {
        await history.EraseParticipantAsync(meetingId, erasure.Link);
        if (erasure.CoversRecordings)
        {
            await recordings.QueueDeletionAsync(meetingId, meeting, time.GetUtcNow(), isErasure: true);
        }

        if (erasure.Link is { } link)
        {
            await pushes.DeleteAsync(meetingId, [link]);
        }
    }

    /// <summary>Returns the state without what has expired, or the same instance if nothing has.</summary>
    /// <returns>Null if nothing is left to store.</returns>
    public async Task<MeetingState?> ExpireAsync(Guid meetingId, MeetingState state)
    {
        if (state.Meeting is not { } meeting)
        {
            return await expiry.KeepsErasureTimeAsync(state) ? state : null;
        }

        if (await expiry.HasExpiredAsync(meeting))
        {
            await CountAsync(meetingId, state);
            await recordings.QueueDeletionAsync(meetingId, meeting, time.GetUtcNow(), isErasure: false);
            return null;
        }

        state = await expiry.WithoutExpiredOccurrencesAsync(state);
        if (await expiry.FindRecordingCutoffAsync(state) is { } cutoff)
        {
            await recordings.QueueDeletionAsync(meetingId, meeting, cutoff, isErasure: false);
            var rest = MeetingRules.ExpireRecordingsAndAttendance(state, cutoff);
            return new OutcomeRules(state, organisation.Value.Zone).KeepOutcomeAfterExpiry(rest, time.GetUtcNow());
        }

        return state;
    }

    /// <summary>The meeting may have ended since it was last reconciled, as when Actors was switched off.</summary>
    private async Task CountAsync(Guid meetingId, MeetingState state)
    {
        var completed = await outcomes.CompleteEvidenceAsync(meetingId, state);
        await indexer.UpdateOccurrencesAsync(meetingId, completed);
    }
}
