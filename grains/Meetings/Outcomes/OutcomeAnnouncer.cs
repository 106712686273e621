namespace Actors.Meetings;

/// <summary>Completes a meeting's evidence at its end, and queues the <c>meeting.outcome</c> webhook event.</summary>
internal sealed class OutcomeAnnouncer(
    MeetingWebhooks webhooks,
    InvitationLog invitations,
    ConferenceMonitor monitor,
    IOptions<PublicOptions> organisation,
    TimeProvider time
)
{
    /// <summary>A server's first poll can follow the creation of its first meeting by a moment.</summary>
    private static readonly TimeSpan s_firstPollAllowance = TimeSpan.FromSeconds(2);

    /// <summary>Once the meeting has ended, adds whether it could be observed throughout, and who was not told of it.</summary>
    public async Task<MeetingState> CompleteEvidenceAsync(Guid meetingId, MeetingState state)
    {
        state = await monitor.CheckJoinsAsync(state);
        var rules = GetRules(state);
        var meeting = state.GetMeeting();

        // Nothing more can be observed. Without this, another time zone would shift its hours away from its visits.
        var now = time.GetUtcNow();
        var isSettled = rules.Hours.LatestCall < now && rules.FindCounted(now) == state.Evidence.Announced;
        if (isSettled && state.Evidence is { IsFinal: false, Announced: not null })
        {
            return state with { Evidence = state.Evidence with { IsFinal = true } };
        }

        // If the server's grain does not answer, the reminder asks again.
        if (
            state.Evidence.WasReachable is null
            && rules.Hours.End <= now
            && await monitor.TryGetStatusAsync(meeting.Server) is { } server
        )
        {
            var from = new[] { rules.Hours.Start, meeting.Created + s_firstPollAllowance }.Max();
            var mails = await invitations.ListAsync(meetingId, CancellationToken.None);
            var evidence = state.Evidence with
            {
                WasReachable = server.ReachableSince <= from && !(server.SilentSince <= from),
                Server = meeting.Server,
                Unreached = EmailRules.ListUnreached(state.Links, mails, rules.Hours),
            };
            return state with { Evidence = evidence };
        }

        return state;
    }

    /// <summary>
    /// Returns the state to move to a new start. If the current date is over, it becomes an earlier occurrence.
    /// </summary>
    public async Task<MeetingState> PrepareMoveAsync(Guid meetingId, MeetingState state, DateTimeOffset start)
    {
        var now = time.GetUtcNow();
        if (!GetRules(state).IsEndedByMove(start, now))
        {
            return state;
        }

        var closed = state with { Meeting = state.GetMeeting() with { Closed = now } };
        return Occurrence.Append(state, await CompleteEvidenceAsync(meetingId, closed), organisation.Value.Zone, now);
    }

    /// <summary>Returns the outcome if webhooks have yet to get it, and otherwise null.</summary>
    public MeetingOutcome? FindNews(MeetingState state)
    {
        var outcome = GetRules(state).FindCounted(time.GetUtcNow());
        return outcome == state.Evidence.Announced ? null : outcome;
    }

    /// <summary>Queues the events for new outcomes, and marks that in the state.</summary>
    public async Task<MeetingState> AnnounceAsync(Guid meetingId, MeetingState state)
    {
        var meeting = state.GetMeeting();
        var prefix = $"{meetingId} {meeting.Created.UtcTicks}";
        foreach (var earlier in state.Occurrences.FindAll(occurrence => !occurrence.IsAnnounced))
        {
            await QueueAsync(
                meeting,
                $"{prefix} occurrence {earlier.Number}",
                earlier.Name,
                earlier.Start,
                earlier.Counted
            );
            state = state with
            {
                Occurrences = state.Occurrences.ConvertAll(known =>
                    known.Number == earlier.Number ? known with { IsAnnounced = true } : known
                ),
            };
        }

        if (FindNews(state) is not { } outcome)
        {
            return state;
        }

        var number = state.Evidence.Announcements + 1;
        var start = meeting.GetStartTime(organisation.Value.Zone);
        await QueueAsync(
            meeting,
            $"{prefix} {meeting.Revision} {number} {outcome}",
            meeting.Content.Name,
            start,
            outcome
        );
        return state with { Evidence = state.Evidence with { Announced = outcome, Announcements = number } };
    }

    /// <summary>Returns when to look for the outcome again, or null if there is none to wait for.</summary>
    public DateTimeOffset? GetNextDueTime(MeetingState state)
    {
        var due = state.Evidence.Announced is null ? GetRules(state).Hours.End : JoinChecks.FindDueTime(state);
        var now = time.GetUtcNow();
        return due <= now ? now + ReminderExtensions.RetryInterval : due;
    }

    private Task QueueAsync(
        StoredMeeting meeting,
        string key,
        string name,
        DateTimeOffset? start,
        MeetingOutcome outcome
    )
    {
        var content = meeting.Content;
        var payload = new MeetingOutcomePayload(content.Slug, content.IdempotentId, name, start, outcome);
        return webhooks.QueueAsync(meeting, MeetingEventTypes.Outcome.Create(key, time.GetUtcNow(), payload));
    }

    private OutcomeRules GetRules(MeetingState state) => new(state, organisation.Value.Zone);
}
