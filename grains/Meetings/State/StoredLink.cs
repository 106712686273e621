namespace Actors.Meetings;

/// <summary>
/// A persisted personal link. The secret key in the link's URL is not stored. It is derived from the link's number,
/// creation time and number of renewals.
/// </summary>
/// <param name="Number">The link's number within the meeting. Numbers start at 1 and are never reused.</param>
/// <param name="UsedBy">For a single-use link, the hash of the browser that used it. Otherwise null.</param>
/// <param name="Invited">When an invitation was last requested, or null.</param>
/// <param name="Sequence">The revision number of the calendar event (RFC 5545, section 3.8.7.4).</param>
/// <param name="Address">The base URL to use in the invitation, or null.</param>
/// <param name="Mailed">
/// Tracks which emails have been queued. It is the <c>Sequence</c> of the last queued email plus one, or 0 if no email
/// has been queued.
/// </param>
/// <param name="Joined">The number of successful joins through the link.</param>
/// <param name="IsReminded">Whether the push shortly before the start has been sent.</param>
/// <param name="Original">
/// The definition as it was created, or null if the link has never been moved. A repeated request is compared with it.
/// </param>
/// <param name="Rescheduled">The time of the change that the latest invitation announces, or null.</param>
/// <param name="Moves">How many times the start has changed. Each start has its own push reminder.</param>
/// <param name="Account">The ID of the staff account that holds this host link, or null.</param>
/// <param name="Renewals">How many times the used key of a single-use link has been replaced.</param>
/// <param name="RenewalUsed">When the key of the latest renewal was first used, or null.</param>
/// <param name="StandsInFor">The ID of the staff account from which this host took the meeting over, or null.</param>
/// <param name="HolderLeft">
/// If the link ended with its holder's account or role, when that happened or was noticed. Otherwise null.
/// </param>
/// <param name="InheritedCalendarId">The ID of an earlier link's calendar event that this one updates, or null.</param>
/// <param name="Declined">When the guest said that she cannot come to the current start, or null.</param>
/// <param name="DeclineReport">What hosts and webhooks last learned about <c>Declined</c>, or null for nothing.</param>
/// <param name="RemindedSequence">The <c>Sequence</c> of the last invitation whose reminder email came due.</param>
/// <param name="Notice">The latest change that a push announces, or null.</param>
/// <param name="RemindedNotice">How many notices it had when its push of the day before last came due.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.stored-link")]
internal sealed record StoredLink(
    int Number,
    LinkDefinition Content,
    DateTimeOffset Created,
    DateTimeOffset? FirstUsed,
    string? UsedBy,
    DateTimeOffset? Revoked,
    DateTimeOffset? Invited,
    int Sequence,
    string? Address,
    int Mailed,
    int Joined,
    bool IsReminded,
    LinkDefinition? Original = null,
    DateTimeOffset? Rescheduled = null,
    int Moves = 0,
    string? Account = null,
    int Renewals = 0,
    DateTimeOffset? RenewalUsed = null,
    string? StandsInFor = null,
    DateTimeOffset? HolderLeft = null,
    string? InheritedCalendarId = null,
    DateTimeOffset? Declined = null,
    DeclineReport? DeclineReport = null,
    int? RemindedSequence = null,
    PushNotice? Notice = null,
    int? RemindedNotice = null
)
{
    /// <summary>Whether the latest invitation or cancellation still has to be queued.</summary>
    public bool HasToNotify => Invited is not null && Mailed <= Sequence;

    /// <summary>Returns what identifies the holder's calendar event within the meeting.</summary>
    public string GetCalendarId() => InheritedCalendarId ?? $"{Number}-{Created.ToUnixTimeSeconds()}";

    /// <summary>Returns when the current key was first used, or null.</summary>
    public DateTimeOffset? GetKeyUseTime() => Renewals == 0 ? FirstUsed : RenewalUsed;

    /// <summary>Returns whether a staff member created the link by joining from the console.</summary>
    public bool IsOwnHostLink() =>
        Content is { Role: MeetingRole.Agent, Email: null } && Content.Id == LinkDefinition.GetOwnHostId(Content.Name);

    public int CountNotices() => Notice?.Number ?? 0;

    public bool IsSpent() => Content.IsSingle && GetKeyUseTime() is not null;

    public bool HasExpired(DateTimeOffset now) => now > Content.NotAfter;

    public StoredLink Use(string? visitor, DateTimeOffset now) =>
        this with
        {
            FirstUsed = FirstUsed ?? now,
            RenewalUsed = Renewals == 0 ? null : RenewalUsed ?? now,
            UsedBy = Content.IsSingle ? visitor : null,
            Joined = Joined + 1,
            Declined = null,
        };

    /// <summary>Gives a spent link a new key. The used key never works again, because it may be stolen.</summary>
    public StoredLink RenewIfSpent() =>
        IsSpent() ? this with { Renewals = Renewals + 1, RenewalUsed = null, UsedBy = null } : this;

    /// <summary>Returns the link as the holder of a replaced key sees it: spent, and with that key.</summary>
    public StoredLink AsReplaced(int renewals) =>
        this with
        {
            Renewals = renewals,
            RenewalUsed = Created,
            UsedBy = null,
        };

    /// <summary>
    /// Returns a revoked copy of the link. If an invitation was requested, also increments the sequence number, which
    /// causes a cancellation email to be sent. A portal user gets a push.
    /// </summary>
    public StoredLink Revoke(DateTimeOffset now) =>
        AddNotice(PushKind.Cancelled, now) with
        {
            Revoked = now,
            Sequence = Invited is null ? Sequence : Sequence + 1,
        };

    /// <summary>Prefers the public address, because the stored ones may come from a request's Host header.</summary>
    public string GetSite(StoredMeeting meeting, OrganisationProfile organisation) =>
        organisation.PublicUrl ?? Address ?? meeting.Address;

    /// <summary>Returns a revoked copy of the link that has no email or push to send.</summary>
    public StoredLink RevokeSilently(DateTimeOffset at) => this with { Revoked = at, Mailed = Sequence + 1 };

    /// <summary>Returns a copy for a new start. The reminder is sent again, and a spent link is renewed.</summary>
    /// <remarks>A decline was about the old start. It ends without a report, because the guest has not acted.</remarks>
    public StoredLink Move(LinkDefinition content) =>
        RenewIfSpent() with
        {
            Content = content,
            Original = Original ?? Content,
            Moves = Moves + 1,
            IsReminded = false,
            Declined = null,
            DeclineReport = DeclineReport is null ? null : DeclineReport with { IsDeclined = false },
        };

    /// <summary>Returns the link with a later expiry. Unlike after a move, a used link stays used.</summary>
    public StoredLink Extend(DateTimeOffset? notAfter) =>
        notAfter > Content.NotAfter
            ? this with
            {
                Content = Content with { NotAfter = notAfter },
                Original = Original ?? Content,
            }
            : this;

    /// <summary>Returns a copy with a pending updated invitation, if the link's holder was invited by email.</summary>
    public StoredLink AnnounceChange(DateTimeOffset now) =>
        Invited is null ? this : this with { Sequence = Sequence + 1, Rescheduled = now };

    /// <summary>Returns a copy with a pending push, if the link's holder is a portal user.</summary>
    public StoredLink AddNotice(PushKind kind, DateTimeOffset now, DateTimeOffset? formerStart = null) =>
        Content.User is null ? this : this with { Notice = new(CountNotices() + 1, kind, now, formerStart) };

    /// <summary>Returns a copy with a pending invitation. A spent link is renewed.</summary>
    /// <param name="address">The base URL to use in the invitation, or null to keep the link's.</param>
    public StoredLink Invite(string? address, DateTimeOffset now) =>
        RenewIfSpent() with
        {
            Invited = now,
            Sequence = Invited is null ? Sequence : Sequence + 1,
            Address = address ?? Address,
            Rescheduled = null,
        };

    /// <summary>Returns a copy with a pending invitation in place of those that are taken back.</summary>
    /// <param name="isFirst">Whether the holder has received no email, so that there is no change to announce.</param>
    public StoredLink ReplaceInvitation(bool isFirst) =>
        this with
        {
            Sequence = Sequence + 1,
            Rescheduled = isFirst ? null : Rescheduled,
        };

    /// <summary>Returns a copy whose latest email has been queued.</summary>
    public StoredLink MarkMailed() => this with { Mailed = Sequence + 1 };

    /// <summary>Returns why the meeting was cancelled, unless this key had stopped working before.</summary>
    public string? FindCancellationReason(StoredMeeting meeting)
    {
        var hadEnded = Revoked < meeting.Closed || Content.NotAfter < meeting.Closed || IsSpent();
        return hadEnded ? null : meeting.CancellationReason;
    }

    /// <param name="meeting">Null if it has just been erased.</param>
    public LinkInfo ToInfo(string key, StoredMeeting? meeting, TimeZoneInfo zone) =>
        new(
            Content,
            key,
            Created,
            FirstUsed,
            Revoked,
            Invited,
            Joined,
            IsSpent(),
            Declined,
            meeting is null ? null : DeclineRules.FindDeadline(meeting, this, zone),
            meeting is null ? null : FindCancellationReason(meeting)
        );
}
