namespace Actors.Meetings;

/// <summary>Finds the emails of a personal link that are still in the mail queue, and takes them back.</summary>
internal sealed class WaitingInvitations(MailStore mails, MailThrottle throttle, TimeProvider time)
{
    /// <summary>Returns the rows of the queue whose calendar sequence is lower than the given one.</summary>
    public async Task<WaitingEmails> FindAsync(Guid meetingId, StoredLink link, int beforeSequence)
    {
        if (link is not { Invited: not null, Content.Email: { } email })
        {
            return WaitingEmails.None;
        }

        var prefix = InvitationSender.GetMailIdPrefix(meetingId, link.Number, link.Created);
        var ids = new List<string>();
        var wasAnySent = false;
        for (var sequence = 0; sequence < beforeSequence; sequence++)
        {
            var id = $"{prefix}{sequence}>{MailAddresses.GetKey(email)}";
            var state = (await mails.ReadAsync(id, CancellationToken.None))?.State;
            wasAnySent |= state is MailState.Sent;
            if (state is MailState.Queued)
            {
                ids.Add(id);
            }
        }

        return new(ids, IncludesFirst: ids.Count > 0 && !wasAnySent);
    }

    /// <summary>Takes back a link's outdated emails if the mail server is down, and returns them.</summary>
    /// <remarks>While the mail server works, they are about to be sent, and the newer email follows them.</remarks>
    public async Task<WaitingEmails> RecallDuringOutageAsync(Guid meetingId, StoredLink link, int beforeSequence)
    {
        if (
            beforeSequence == 0
            || link.Invited is null
            || await throttle.FindPauseAsync(CancellationToken.None) is null
        )
        {
            return WaitingEmails.None;
        }

        var outdated = await FindAsync(meetingId, link, beforeSequence);
        await RecallAsync(outdated);
        return outdated;
    }

    public Task RecallAsync(WaitingEmails emails) =>
        mails.EraseAsync(emails.Ids, prefixes: [], time.GetUtcNow(), CancellationToken.None);
}

/// <summary>The rows of the mail queue that wait for one link's holder.</summary>
/// <param name="IncludesFirst">Whether no other email is known to have reached the holder.</param>
internal sealed record WaitingEmails(IReadOnlyCollection<string> Ids, bool IncludesFirst)
{
    public static WaitingEmails None { get; } = new([], IncludesFirst: false);
}
