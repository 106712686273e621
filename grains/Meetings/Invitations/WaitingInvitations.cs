namespace Actors.Meetings;

/// <summary>Finds the emails of a personal link that are still in the mail queue.</summary>
internal sealed class WaitingInvitations(MailStore mails, MailErasureStore mailErasures, TimeProvider time)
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
        var hasCancellation = false;
        for (var sequence = 0; sequence < beforeSequence; sequence++)
        {
            var id = $"{prefix}{sequence}>{MailAddresses.GetKey(email)}";
            var row = await mails.ReadAsync(id, CancellationToken.None);
            wasAnySent |= row?.State is MailState.Sent;
            if (row?.State is MailState.Queued)
            {
                ids.Add(id);
                hasCancellation |= row.ReadMail()?.Calendar is { Method: MailCalendar.Cancel };
            }
        }

        return new(ids, IncludesFirst: ids.Count > 0 && !wasAnySent, hasCancellation);
    }

    /// <summary>Deletes emails that name an erased person at once, without waiting for their review.</summary>
    public Task EraseAsync(IReadOnlyCollection<string> ids) =>
        mailErasures.EraseAsync(ids, prefixes: [], time.GetUtcNow(), CancellationToken.None);
}

/// <summary>The rows of the mail queue that wait for one link's holder.</summary>
/// <param name="IncludesFirst">Whether no other email is known to have reached the holder.</param>
internal sealed record WaitingEmails(IReadOnlyCollection<string> Ids, bool IncludesFirst, bool IncludesCancellation)
{
    public static WaitingEmails None { get; } = new([], IncludesFirst: false, IncludesCancellation: false);
}
