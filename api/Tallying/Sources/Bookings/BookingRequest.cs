namespace Actors.Api.Tallying.Sources;

/// <summary>A booking to add or change.</summary>
/// <param name="Reference">
/// The order number, which identifies the booking. Without one, the buyer identifies it.
/// </param>
/// <param name="BuyerName">Null keeps the name, and an empty string removes it.</param>
/// <param name="BuyerEmail">
/// Gets the tickets that have no address. Null keeps it, and an empty string removes it.
/// </param>
/// <param name="Tickets">The tickets to create, change or move here. The booking's other tickets stay in it.</param>
/// <param name="Send">Whether to email the tickets that have not been sent to their current address.</param>
public sealed record BookingRequest(
    string? Reference = null,
    string? BuyerName = null,
    string? BuyerEmail = null,
    IReadOnlyList<BookedTicketRequest>? Tickets = null,
    bool Send = false
)
{
    /// <exception cref="ProblemException">A property is not valid.</exception>
    internal SaveBooking ToCommand(string slug) =>
        new(
            slug,
            ReadText("reference", Reference) ?? "",
            ReadText("buyerName", BuyerName),
            ReadEmail("buyerEmail", BuyerEmail),
            [.. (Tickets ?? []).Select((ticket, index) => ReadTicket($"tickets[{index}]", ticket))],
            Send
        );

    /// <remarks>The JSON serializer does not reject null elements.</remarks>
    private static BookedTicket ReadTicket(string path, BookedTicketRequest? ticket)
    {
        if (ticket is null || ticket.Id == Guid.Empty)
        {
            throw ProblemException.ForField($"{path}.id", Translatable("'id' must be a UUID."));
        }

        if (!string.IsNullOrEmpty(ticket.Type) && !TextRules.IsSlug(ticket.Type))
        {
            throw ProblemException.ForField(
                $"{path}.type",
                Translatable("'type' must be 1 to 64 characters from a-z, 0-9, - and _.")
            );
        }

        var edit = CertificateRequest.ParseSession(ticket.SessionId, ticket.Sessions, $"{path}.") with
        {
            Type = ticket.Type,
            Booking = ticket.Detach ? Booking.None : null,
            Name = ReadText($"{path}.name", ticket.Name),
            Email = ReadEmail($"{path}.email", ticket.Email),
        };
        return new(ticket.Id, edit, ticket.Transfer);
    }

    private static string? ReadText(string field, string? value)
    {
        var text = value?.Trim();
        if (!string.IsNullOrEmpty(text) && (text.Length > TextRules.MaxNameLength || !TextRules.IsSingleLine(text)))
        {
            throw ProblemException.ForField(
                field,
                Translatable(
                    "'{field}' must be a single line of 1 to {max} characters.",
                    field,
                    TextRules.MaxNameLength
                )
            );
        }

        return text;
    }

    private static string? ReadEmail(string field, string? value)
    {
        var email = value?.Trim();
        return string.IsNullOrEmpty(email) || MailAddresses.IsValid(email)
            ? email
            : throw ProblemException.ForField(field, Translatable("The email address is not valid. Correct it."));
    }
}

/// <summary>A ticket of a booking. A property that is absent or null keeps its value.</summary>
/// <param name="Id">The certificate's UUID. Choose a random one for a new ticket.</param>
/// <param name="Name">The attendee's name. A ticket needs none, but keeps one that it has.</param>
/// <param name="Email">The attendee's own address, or an empty string to remove it.</param>
/// <param name="Type">The ID of the ticket type, or an empty string to remove it.</param>
/// <param name="Transfer">
/// True if a new name or address means another person, who gets a new certificate. False if it is a correction.
/// </param>
/// <param name="Detach">Whether to take the ticket out of the booking. It stays valid.</param>
/// <param name="SessionId">The session, or an empty string to leave it.</param>
/// <param name="Sessions">Instead of one session, <c>every</c> or <c>any</c>. An empty string removes that choice.</param>
public sealed record BookedTicketRequest(
    Guid Id,
    string? Name = null,
    string? Email = null,
    string? Type = null,
    bool? Transfer = null,
    bool Detach = false,
    string? SessionId = null,
    string? Sessions = null
);
