namespace Actors.Meetings;

/// <summary>Reports to hosts and webhooks that a guest cannot come, or can come after all.</summary>
internal sealed class DeclineReporter(
    MailQueue mails,
    MeetingWebhooks webhooks,
    MeetingList list,
    SkippedItemTracker skipped,
    OrganisationProvider organisations,
    IOptions<PublicOptions> options,
    TimeProvider time
)
{
    /// <summary>Returns the ID by which an erasure finds a guest's events. Link IDs are not unique.</summary>
    public static string GetParticipantId(Guid recordId) => $"{recordId:N}";

    /// <summary>Queues the reports that are due, and marks them in the state.</summary>
    public async Task<MeetingState> ReconcileAsync(Guid meetingId, MeetingState state)
    {
        var now = time.GetUtcNow();
        foreach (var guest in state.Links)
        {
            var report = guest.DeclineReport;
            var isNew = DeclineRules.FindReportTime(guest, now) <= now;
            if (isNew)
            {
                report = new((report?.Number ?? 0) + 1, guest.Declined is not null, now, LastHost: 0);
                await QueueEventsAsync(meetingId, state.GetMeeting(), guest, report);
            }

            // A host who takes the meeting over later must also learn of a decline.
            if (report is not null && (isNew || report.IsDeclined))
            {
                report = await EmailHostsAsync(meetingId, state, guest, report);
            }

            if (report != guest.DeclineReport)
            {
                state = state.WithLink(guest with { DeclineReport = report });
            }
        }

        return state;
    }

    /// <summary>Returns when the next report is due, or null if there is none.</summary>
    public DateTimeOffset? GetNextDueTime(MeetingState state) =>
        state.Links.Min(link => DeclineRules.FindReportTime(link, time.GetUtcNow()));

    private Task QueueEventsAsync(Guid meetingId, StoredMeeting meeting, StoredLink guest, DeclineReport report)
    {
        var participant = GetParticipantId(MeetingRecord.GetId(meetingId, guest.Number, guest.Created));
        var payload = new MeetingDeclinePayload(
            meeting.Content.Slug,
            meeting.Content.IdempotentId,
            meeting.Content.Name,
            meeting.GetStartTime(options.Value.Zone, guest)?.ToUniversalTime(),
            guest.Content.Id,
            participant
        );
        var key = $"{participant} {report.Number}";
        var type = report.IsDeclined ? MeetingEventTypes.Declined : MeetingEventTypes.DeclineWithdrawn;
        var changed = MeetingEventTypes.Changed.Create(
            key,
            report.At,
            new Actor(ActorKind.Guest),
            [ChangedMeeting.From(meetingId, meeting)]
        );
        return webhooks.QueueAsync(meeting, [type.Create(key, report.At, payload), .. changed]);
    }

    /// <summary>Emails the hosts who have not had the report, and returns it with that noted.</summary>
    private async Task<DeclineReport> EmailHostsAsync(
        Guid meetingId,
        MeetingState state,
        StoredLink guest,
        DeclineReport report
    )
    {
        var hosts = DeclineRules
            .ListHostsToEmail(state, guest, options.Value.Zone, time.GetUtcNow())
            .FindAll(host => host.Number > report.LastHost);
        if (hosts.Count == 0)
        {
            return report;
        }

        var listed = await list.ListAsync(new(), [meetingId], from: null, CancellationToken.None);
        foreach (var host in hosts)
        {
            var email = new DeclineEmail(state.GetMeeting(), guest, host, organisations.Current, options.Value.Zone);
            var id = DeclineRules.GetMailId(meetingId, guest, report.Number, host);
            var item = $"the answer of link {guest.Number} of meeting {new MaskedUuid(meetingId)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, async () =>
                await mails.EnqueueAsync(
                    email.Write(id, report.IsDeclined, listed.Items[0].Number),
                    CancellationToken.None
                )
            );
        }

        return report with
        {
            LastHost = hosts.Max(host => host.Number),
        };
    }
}
