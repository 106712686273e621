namespace Actors.Tallying.Ticketing;

/// <summary>Gives a ticket its session's validity at every save. An empty edit therefore follows a move.</summary>
internal static class SessionTickets
{
    /// <summary>Returns the ID of the session that the ticket has after the command, or null.</summary>
    public static Guid? GetSessionId(SaveCertificate command, CertificateInfo? current) =>
        command.Ticket is { } change ? change.MergeSession(current?.SessionId) : current?.SessionId;

    /// <summary>Returns why the ticket cannot join its session, or null.</summary>
    /// <param name="session">The session of <see cref="GetSessionId"/>, or null if there is none.</param>
    public static SaveCertificateStatus? Validate(
        SaveCertificate command,
        CertificateInfo? current,
        EventSession? session
    )
    {
        // A replacement is saved after the old certificate was revoked, when it is too late to reject it.
        if (
            GetSessionId(command, current) is not { } id
            || id == current?.SessionId
            || command.Ticket is { IsReplacement: true }
        )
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

    /// <summary>Returns whether the command would give a called-off event a new ticket.</summary>
    public static bool IsTooLate(SaveCertificate command, CertificateInfo? current, EventDetails details) =>
        details.IsCalledOff && current is null && command.Ticket is not { IsReplacement: true };

    public static SaveCertificate ApplyTo(SaveCertificate command, EventSession? session) =>
        session?.GetValidity() is { } validity
            ? command with
            {
                ValidityStart = validity.From,
                ValidityEnd = validity.Until,
            }
            : command;

    /// <summary>Returns whether a session was moved or called off after its ticket was saved.</summary>
    public static bool IsOutdated(CertificateInfo ticket, EventSession session) =>
        session.IsCalledOff
        || new OwnValidity(ticket.ValidityStart, ticket.ValidityEnd).ToWindow() != session.GetValidity();
}
