namespace Actors.Tallying.Ticketing;

/// <summary>Gives a ticket its session's validity at every save. An empty edit therefore follows a move.</summary>
internal static class SessionTickets
{
    /// <summary>Returns why the ticket cannot join the edit's session, or null.</summary>
    /// <param name="session">The session of <see cref="TicketEdit.MergeSession"/>, or null if there is none.</param>
    public static SaveCertificateStatus? Validate(CertificateInfo current, TicketEdit edit, EventSession? session)
    {
        if (edit.MergeSession(current.SessionId) is not { } id || id == current.SessionId)
        {
            return null;
        }

        return session switch
        {
            null => SaveCertificateStatus.UnknownSession,
            { IsCalledOff: true } => SaveCertificateStatus.SessionCalledOff,
            _ => null,
        };
    }

    public static CertificateInfo ApplyTo(CertificateInfo ticket, EventSession? session) =>
        session?.GetValidity() is { } validity
            ? ticket with
            {
                ValidityStart = validity.From,
                ValidityEnd = validity.Until,
            }
            : ticket;
}
