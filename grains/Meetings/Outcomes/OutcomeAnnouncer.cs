using Actors.Webhooks;

namespace Actors.Meetings;

/// <summary>Completes a meeting's evidence at its end, and queues the <c>meeting.outcome</c> webhook event.</summary>
internal sealed class OutcomeAnnouncer(
    Tables tables,
    InvitationLog invitations,
    ConferenceMonitor monitor,
    IOptions<PublicOptions> organisation,
    TimeProvider time
)
{
    /// <summary>A meeting is over and has an outcome, or a late arrival has changed that outcome.</summary>
    public const string EventType = "meeting.outcome";

    /// <summary>A server's first poll can follow the creation of its first meeting by a moment.</summary>
    private static readonly TimeSpan s_firstPollAllowance = TimeSpan.FromSeconds(2);

    /// <summary>Once the meeting has ended, adds whether it could be observed throughout, and who was not told of it.</summary>
    public async Task<MeetingState> CompleteEvidenceAsync(Guid meetingId, MeetingState state)
    {
        var rules = GetRules(state);
        var meeting = state.GetMeeting();

        // If the server's grain does not answer, the reminder asks again.
        if (
            state.Evidence.WasReachable is null
            && rules.Hours.End <= time.GetUtcNow()
            && await monitor.TryGetStatusAsync(meeting.Server) is { } server
        )
        {
            var from = new[] { rules.Hours.Start, meeting.Created + s_firstPollAllowance }.Max();
            var mails = await invitations.ListAsync(meetingId, CancellationToken.None);
            var evidence = state.Evidence with
            {
                WasReachable = server.ReachableSince <= from,
                Unreached = EmailRules.ListUnreached(state.Links, mails, rules.Hours),
            };
            return state with { Evidence = evidence };
        }

        return state;
    }

    /// <summary>Returns the outcome if webhooks have yet to get it, and otherwise null.</summary>
    /// <remarks>An erasure and the end of a retention period are no news about the meeting.</remarks>
    public MeetingOutcome? FindNews(MeetingState state)
    {
        if (state.Evidence is { IsIncomplete: true, Announced: not null })
        {
            return null;
        }

        var outcome = GetRules(state).Find(time.GetUtcNow());
        return outcome == state.Evidence.Announced ? null : outcome;
    }

    /// <summary>Queues the event for a new outcome, and marks that in the state.</summary>
    public async Task<MeetingState> AnnounceAsync(Guid meetingId, MeetingState state)
    {
        if (FindNews(state) is not { } outcome)
        {
            return state;
        }

        var meeting = state.GetMeeting();
        var content = meeting.Content;
        var payload = new MeetingOutcomePayload(
            content.Slug,
            content.IdempotentId,
            content.Name,
            meeting.GetStartTime(organisation.Value.Zone),
            outcome.GetCode()
        );
        var number = state.Evidence.Announcements + 1;
        var key = $"{meetingId} {meeting.Created.UtcTicks} {meeting.Revision} {number} {outcome}";
        await MeetingWebhooks.QueueAsync(
            tables,
            meeting,
            WebhookEvent.Create(EventType, key, time.GetUtcNow(), payload)
        );
        return state with { Evidence = state.Evidence with { Announced = outcome, Announcements = number } };
    }

    /// <summary>Returns when to look for the outcome again, or null if there is none to wait for.</summary>
    public DateTimeOffset? GetNextDueTime(MeetingState state)
    {
        if (state.Evidence.Announced is not null || GetRules(state).Hours.End is not { } end)
        {
            return null;
        }

        var now = time.GetUtcNow();
        return end > now ? end : now + ReminderExtensions.RetryInterval;
    }

    private OutcomeRules GetRules(MeetingState state) => new(state, organisation.Value.Zone);

    /// <summary>It omits the meeting's GUID, which would let any recipient join, and the people who waited.</summary>
    private sealed record MeetingOutcomePayload(
        string Slug,
        string IdempotentId,
        string Name,
        DateTimeOffset? Start,
        string Outcome
    );
}
