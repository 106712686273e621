namespace Actors.Meetings;

/// <summary>What a restore keeps and counts of meetings.</summary>
internal static class MeetingsRestoreKinds
{
    private static readonly ComparedTable s_meetings = ComparedTable.ForState(MeetingState.Name);
    private static readonly ComparedTable s_invitations = new(
        "meeting_invitation",
        "meeting, link",
        "mail_id, has_failed"
    );

    public static IReadOnlyList<RestoreKind> Withdrawals { get; } =
    [
        new("closed-meetings", Translatable("closed or cancelled meetings"), [s_meetings], KeepClosingsAsync),
        new(
            "withdrawn-meeting-links",
            Translatable("meetings with revoked or used links"),
            [s_meetings, s_invitations],
            KeepWithdrawnLinksAsync
        ),
        new(
            "replaced-host-links",
            Translatable("meetings whose shared host link was replaced"),
            [s_meetings],
            KeepReplacedHostLinksAsync
        ),
        RestoreKind.FromDeletions(
            "removed-bbb-servers",
            Translatable("removed BigBlueButton servers"),
            new("bbb_server", "name")
        ),
    ];

    public static IReadOnlyList<RestoreKind> Losses { get; } =
    [RestoreKind.FromAdditions("meetings", Translatable("meetings"), new("meeting", "id"))];

    private static async Task<int> KeepClosingsAsync(RestoreComparison comparison)
    {
        var count = 0;
        foreach (var pair in await comparison.ReadStatesAsync<MeetingState>(s_meetings))
        {
            // The erasure job finishes an erased meeting only after the start.
            var closedAt = pair.Replaced?.Meeting?.Closed ?? pair.Replaced?.ErasedAt;
            if (pair.Restored is { Meeting: { Closed: null } meeting } state && closedAt is not null)
            {
                var isCancelled = pair.Replaced?.Meeting is { IsCancelled: true };
                var closed = meeting with
                {
                    Closed = closedAt,
                    IsCancelled = isCancelled,
                    CancellationReason = pair.Replaced?.Meeting?.CancellationReason,
                };
                await WriteAsync(comparison, pair, state, state with { Meeting = closed });
                await comparison.ExecuteAsync(
                    "UPDATE meeting SET closed = @closed, cancelled = @isCancelled WHERE id = @Id",
                    new
                    {
                        pair.Id,
                        closed = closedAt.Value,
                        isCancelled,
                    }
                );
                count++;
            }
        }

        return count;
    }

    private static async Task<int> KeepWithdrawnLinksAsync(RestoreComparison comparison)
    {
        // A link keeps the sequence of its latest email, which is not sent again, so that email's failure must stay too.
        await comparison.ExecuteAsync(
            """
            UPDATE meeting_invitation AS own SET mail_id = other.mail_id, has_failed = TRUE
            FROM replaced.meeting_invitation other
            WHERE other.meeting = own.meeting AND other.link = own.link AND other.has_failed
              AND other.mail_id <> own.mail_id
            """
        );

        var count = 0;
        foreach (var pair in await comparison.ReadStatesAsync<MeetingState>(s_meetings))
        {
            if (pair is not { Restored: { } state, Replaced: { } later })
            {
                continue;
            }

            var announced = state.Links.ConvertAll(link =>
                KeepAnswer(KeepSequence(link, later), later, state.LastLink)
            );
            var links = announced.ConvertAll(link => Withdraw(link, later, comparison.Now));
            var isInvitationOnly = state.IsInvitationOnly || later.IsInvitationOnly;
            var hasWithdrawals = !links.SequenceEqual(announced) || isInvitationOnly != state.IsInvitationOnly;
            if (hasWithdrawals || !links.SequenceEqual(state.Links))
            {
                var next = state with { Links = links, IsInvitationOnly = isInvitationOnly };
                var withSequences = state.WithEachLink(link => KeepSequence(link, later));
                await WriteAsync(comparison, pair, withSequences, next);
            }

            if (hasWithdrawals)
            {
                count++;
            }
        }

        return count;
    }

    /// <summary>
    /// Ends every shared host link so far, because the latest was granted after the backup. A meeting that the restore
    /// loses keeps the count too, because creating it again gives it the same keys.
    /// </summary>
    private static async Task<int> KeepReplacedHostLinksAsync(RestoreComparison comparison)
    {
        var count = 0;
        foreach (var pair in await comparison.ReadStatesAsync<MeetingState>(s_meetings))
        {
            var state = pair.Restored ?? new MeetingState();
            if (pair.Replaced is { } later && later.HostLinkRenewals > state.HostLinkRenewals)
            {
                var next = state with { HostLinkRenewals = later.HostLinkRenewals + 1 };
                await WriteAsync(comparison, pair, state, next);
                count++;
            }
        }

        return count;
    }

    /// <summary>
    /// Remembers the emails that were sent after the backup. A calendar ignores an update or a cancellation whose
    /// sequence is lower than one that it has seen.
    /// </summary>
    private static StoredLink KeepSequence(StoredLink link, MeetingState later) =>
        later.Links.FindLast(other => other.Invited is not null && other.GetCalendarId() == link.GetCalendarId())
            is { } current
        && (link.Invited is null || current.Sequence > link.Sequence)
            ? link with
            {
                Invited = current.Invited,
                Sequence = current.Sequence,
                Mailed = current.Sequence + 1,
            }
            : link;

    /// <summary>
    /// Keeps a guest's latest answer, so that a guest who declined does not count as missing, and repeats no report or
    /// reminder. If the meeting was moved after the backup, the answer was about a start that is now lost.
    /// </summary>
    private static StoredLink KeepAnswer(StoredLink link, MeetingState later, int lastLink)
    {
        if (FindLater(link, later) is not { } current)
        {
            return link;
        }

        var isSameStart = current.Moves == link.Moves;
        var report = current.DeclineReport is { } latest
            ? latest with
            {
                IsDeclined = isSameStart ? latest.IsDeclined : link.DeclineReport is { IsDeclined: true },

                // The restore frees the numbers of later links for new hosts.
                LastHost = Math.Min(latest.LastHost, lastLink),
            }
            : null;
        return link with
        {
            Declined = isSameStart ? current.Declined : link.Declined,
            DeclineReport = report,
            RemindedSequence = current.RemindedSequence,
        };
    }

    /// <summary>Stores a change. <see cref="AppointmentBackfill"/> then has the meeting's grain finish it.</summary>
    /// <remarks>A restore changes no start, so the time zone does not matter.</remarks>
    private static async Task WriteAsync(
        RestoreComparison comparison,
        StatePair<MeetingState> pair,
        MeetingState old,
        MeetingState next
    )
    {
        var actor = Actor.Product.Through(ParentOperation.Restore);
        var changes = new MeetingChanges(Guid.Parse(pair.Id), actor, TimeZoneInfo.Utc, comparison.Now);
        await comparison.WriteStateAsync(s_meetings, pair.Key, changes.Record(old, next));
        await comparison.ExecuteAsync("UPDATE meeting SET guest_names = NULL WHERE id = @Id", new { pair.Id });
    }

    private static StoredLink? FindLater(StoredLink link, MeetingState later) =>
        later.Links.Find(other => other.Number == link.Number && other.Created == link.Created);

    /// <summary>Revokes silently, because the holder has already got the cancellation.</summary>
    private static StoredLink Withdraw(StoredLink link, MeetingState later, DateTimeOffset now)
    {
        if (link.Revoked is not null)
        {
            return link;
        }

        if (FindLater(link, later) is not { } current)
        {
            // Only an erased or a revoked link leaves the list.
            return later.LastLink >= link.Number ? link.RevokeSilently(now) : link;
        }

        if (current.Revoked is { } revokedAt)
        {
            return link.RevokeSilently(revokedAt) with { HolderLeft = current.HolderLeft };
        }

        var isSpentSince = current.Renewals == link.Renewals && current.IsSpent() && !link.IsSpent();
        if (!isSpentSince && current.Renewals <= link.Renewals)
        {
            return link;
        }

        // All keys so far count as used, including one issued after the backup. Inviting again gives a new one.
        return link with
        {
            Renewals = current.Renewals,
            FirstUsed = current.FirstUsed ?? now,
            RenewalUsed = current.Renewals == 0 ? null : current.RenewalUsed ?? now,
            UsedBy = isSpentSince ? current.UsedBy : null,
        };
    }
}
