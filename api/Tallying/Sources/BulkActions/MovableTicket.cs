namespace Actors.Api.Tallying.Sources;

/// <summary>What a change of session must know of a ticket.</summary>
/// <param name="Recipient">See <see cref="Recipients.GetKey"/>.</param>
internal sealed record MovableTicket(
    Guid Id,
    Guid? SessionId,
    string? Type,
    bool IsUsed,
    bool IsBlocked,
    string Recipient
)
{
    public static MovableTicket From(Attendee attendee)
    {
        var ticket = attendee.Certificate;
        var isUsed = attendee.FirstEntry is not null;
        return new(
            ticket.Id,
            ticket.SessionId,
            ticket.Type,
            isUsed,
            ticket.Blocked,
            Recipients.GetKey(ticket.Recipient)
        );
    }

    /// <summary>Returns whether the holder gets another time. A first session is no change.</summary>
    public bool IsRescheduledTo(Guid? session) =>
        !IsBlocked && SessionId is not null && session is not null && SessionId != session;

    public static NoticeAudience CountAudience(IEnumerable<MovableTicket> tickets, bool hasMailServer)
    {
        var recipients = tickets.Select(ticket => ticket.Recipient).ToList();
        var emails = recipients.Where(key => key.Length > 0).Distinct(StringComparer.Ordinal).Count();
        return new(emails, WithoutAddress: recipients.Count(key => key.Length == 0), hasMailServer);
    }
}
