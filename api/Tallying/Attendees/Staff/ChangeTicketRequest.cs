namespace Actors.Api.Tallying.Attendees;

/// <summary>A change to a certificate. A property that is absent or null is kept.</summary>
/// <param name="Type">The ID of the ticket type, or an empty string to remove the type.</param>
/// <param name="Blocked">Whether the certificate is refused at every door.</param>
/// <param name="Note">The text that the door must confirm, or an empty string to remove it.</param>
/// <param name="SessionId">The new session, or an empty string to leave the session and keep the validity.</param>
/// <param name="Sessions">
/// <c>every</c> or <c>any</c>, or an empty string to remove that choice. A ticket that had a session leaves it, and is
/// no longer limited to its times.
/// </param>
public sealed record ChangeTicketRequest(
    string? Type = null,
    bool? Blocked = null,
    string? Note = null,
    string? SessionId = null,
    string? Sessions = null
)
{
    /// <summary>Names what is changed. The note itself is omitted, because it may contain personal data.</summary>
    internal string FormatAuditSubject(string uuid)
    {
        string?[] parts =
        [
            uuid,
            Type is null ? null : "type",
            Blocked is true ? "block" : null,
            Blocked is false ? "unblock" : null,
            Note is null ? null : "note",
            (SessionId ?? Sessions) is null ? null : "session",
        ];
        return string.Join(' ', parts.OfType<string>());
    }

    /// <exception cref="ProblemException">The request is empty or not valid.</exception>
    internal TicketEdit ToEdit()
    {
        if (this == new ChangeTicketRequest())
        {
            throw ProblemException.ForField(
                ProblemException.WholeBody,
                Translatable(
                    "Set 'type', 'blocked', 'note', 'sessionId' or 'sessions'. To remove a value, send an empty string."
                )
            );
        }

        if (!string.IsNullOrEmpty(Type) && !TextRules.IsSlug(Type))
        {
            throw ProblemException.ForField(
                "type",
                Translatable("'type' must be 1 to 64 characters from a-z, 0-9, - and _.")
            );
        }

        var note = Note?.Trim();
        if (note is not null && (note.Length > TicketEdit.MaxNoteLength || !TextRules.IsSingleLine(note)))
        {
            throw ProblemException.ForField(
                "note",
                Translatable("The note must be one line of at most {max} characters.", TicketEdit.MaxNoteLength)
            );
        }

        return CertificateRequest.ParseSession(SessionId, Sessions) with
        {
            Type = Type,
            Blocked = Blocked,
            Note = note,
        };
    }
}
