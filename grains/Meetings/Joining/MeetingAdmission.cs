namespace Actors.Meetings;

/// <summary>Turns a shared or personal link into a BigBlueButton join URL, or rejects it.</summary>
internal sealed class MeetingAdmission(
    ConferenceManager conferences,
    ConferenceTracker tracker,
    SavedMeeting saved,
    HostAccounts hosts,
    BbbApiProvider bbb,
    MeetingInstruments instruments,
    IOptions<PublicOptions> organisation,
    TimeProvider time
)
{
    private static readonly TimeSpan s_lastUsedUpdateInterval = TimeSpan.FromDays(1);

    /// <summary>A guest who joins an adjourned meeting longer than this before its start does not resume it.</summary>
    private static readonly TimeSpan s_earliestResumption = TimeSpan.FromHours(12);

    public async Task<JoinOutcome> JoinAsync(JoinMeeting command)
    {
        if (saved.Meeting is not { } meeting || !await saved.Keys.IsJoinKeyAsync(command.Role, command.Key))
        {
            return new(MeetingStatus.Unknown);
        }

        if (meeting.IsCancelled)
        {
            return new(MeetingStatus.Cancelled);
        }

        if (saved.IsInvitationOnly && command.Role is MeetingRole.User)
        {
            return new(MeetingStatus.InvitationOnly);
        }

        var now = time.GetUtcNow();
        var rejection = JoinRules.RejectIfOutsideJoinWindow(meeting, command.Role, link: null, tracker.IsRunning, now)
            ?? await RejectIfAgentIsAwaitedAsync(meeting, command.Role);
        if (rejection is not null)
        {
            return rejection;
        }

        return command.IsPreview ? new(MeetingStatus.NeedsConfirmation) : await CreateJoinUrlAsync(meeting, command);
    }

    public async Task<LinkJoinOutcome> JoinByLinkAsync(JoinByLink command)
    {
        if (
            saved.Meeting is not { } meeting
            || await saved.Keys.FindLinkAsync(saved.Links, command.Key) is not { } link
        )
        {
            return new(new(MeetingStatus.Unknown), Link: null);
        }

        var info = link.ToInfo(await saved.Keys.DeriveLinkKeyAsync(link));
        return new(await JoinWithLinkAsync(meeting, link, command), info, meeting.Content);
    }

    public async Task<bool> SetInvitationOnlyAsync(bool isInvitationOnly)
    {
        if (saved.Meeting is null)
        {
            return false;
        }

        await saved.StoreAsync(saved.State with { IsInvitationOnly = isInvitationOnly });
        return true;
    }

    private async Task<JoinOutcome> JoinWithLinkAsync(StoredMeeting meeting, StoredLink link, JoinByLink command)
    {
        var now = time.GetUtcNow();
        var rejection = JoinRules.RejectIfUnusable(meeting, link, command.Visitor, saved.Attendance, now)
            ?? (await hosts.HasLeftAsync(link) ? new JoinOutcome(MeetingStatus.Revoked) : null)
            ?? JoinRules.RejectIfOutsideJoinWindow(meeting, link.Content.Role, link.Content, tracker.IsRunning, now)
            ?? await RejectIfAgentIsAwaitedAsync(meeting, link.Content.Role);
        if (rejection is not null)
        {
            return rejection;
        }

        if (command.IsPreview || (link.Content.IsSingle && !command.Confirms))
        {
            return new(MeetingStatus.NeedsConfirmation);
        }

        var join = new JoinMeeting(link.Content.Role, command.Key, link.Content.Name);
        var userId = await saved.Keys.DeriveUserIdAsync(link);

        // CreateJoinUrlAsync saves this updated link only after the conference exists. A BigBlueButton failure
        // therefore does not use up a single-use link.
        return await CreateJoinUrlAsync(meeting, join, userId, link.Use(command.Visitor, now));
    }

    /// <summary>Returns a WaitingForAgent outcome if a user may not join yet, otherwise null.</summary>
    private async Task<JoinOutcome?> RejectIfAgentIsAwaitedAsync(StoredMeeting meeting, MeetingRole role)
    {
        if (!meeting.Content.WaitsForAgent || role is MeetingRole.Agent)
        {
            return null;
        }

        await tracker.RefreshPresenceAsync();
        return tracker.Presence is { Moderators: > 0 } ? null : new JoinOutcome(MeetingStatus.WaitingForAgent);
    }

    /// <summary>Ensures that the conference exists and returns the join URL for an authorized participant.</summary>
    /// <param name="updatedLink">
    /// The new state of the personal link, which is saved if the join succeeds. Null for a shared link.
    /// </param>
    private async Task<JoinOutcome> CreateJoinUrlAsync(
        StoredMeeting meeting,
        JoinMeeting command,
        string? userId = null,
        StoredLink? updatedLink = null
    )
    {
        var outcome = await conferences.FindOrCreateAsync(meeting);
        instruments.Joins.Increment(outcome.Status.ToString());
        if (outcome is not { Status: MeetingStatus.Done, Conference: { } conference })
        {
            return new(outcome.Status, Problem: outcome.Problem);
        }

        var now = time.GetUtcNow();
        var needsUpdate = conference.Server != meeting.Server || now - meeting.Updated > s_lastUsedUpdateInterval;
        var next = needsUpdate ? saved.Meeting!.MoveTo(conference.Server) with { Updated = now } : saved.Meeting!;
        if (next.IsAdjourned && command.Role is MeetingRole.User)
        {
            next = next with { IsAdjourned = next.GetStartTime(organisation.Value.Zone) > now + s_earliestResumption };
        }

        if (next != saved.Meeting || updatedLink is not null)
        {
            // Save the chosen server before returning the join URL, so that later participants go to the same server.
            await saved.StoreAsync(
                saved.State with
                {
                    Meeting = next,
                    Links = updatedLink is null ? saved.State.Links : saved.GetLinksWithReplacement(updatedLink),
                }
            );
        }

        var password = await saved.Keys.DerivePasswordAsync(command.Role);
        var url = bbb.For(conference.Server)
            .GetJoinUrl(
                conference.Server,
                BbbParameterBuilder.BuildJoinParameters(
                    saved.Id,
                    command,
                    meeting.Content,
                    password,
                    conference.CreateTime,
                    userId
                )
            );
        return new(MeetingStatus.Done, url.IsAbsoluteUri ? url.AbsoluteUri : url.OriginalString);
    }
}
