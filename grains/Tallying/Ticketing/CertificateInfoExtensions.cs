namespace Actors.Tallying.Ticketing;

/// <summary>What follows from a stored ticket. A missing value is an empty string.</summary>
/// <remarks>These are extensions, because a grain's message cannot use the rules of this project.</remarks>
public static class CertificateInfoExtensions
{
    extension(CertificateInfo ticket)
    {
        /// <summary>Whether the ticket may be handed to its attendee, in an email or on a badge.</summary>
        public bool CanBeIssued => !ticket.Revoked && !ticket.Blocked && !ticket.Erased;

        /// <inheritdoc cref="TicketHolder.GetDisplayName"/>
        public string Name => ticket.ReadHolder().GetDisplayName(ticket.Id, ticket.Booking?.BuyerName);

        /// <summary>The holder's own full name.</summary>
        public string NameOrEmpty => ticket.ReadHolder().Name.Full;

        /// <summary>The holder's own address.</summary>
        public string Email => TicketHolder.ReadEmail(ticket.Data, ticket.Metadata);

        /// <inheritdoc cref="TicketHolder.GetRecipient"/>
        public string Recipient => TicketHolder.GetRecipient(ticket.Email, ticket.Booking);

        public string Category => TicketKeys.ReadCategory(ticket.Data);

        /// <summary>The ticket number.</summary>
        public string Reference => TicketKeys.ReadReference(ticket.Metadata);

        public TicketHolder ReadHolder() => TicketHolder.Read(ticket.Data, ticket.Metadata);

        /// <summary>
        /// Returns the ticket as a transfer passes it on, without its personal data. Only the category and the ticket
        /// number remain of its pairs, because any other could describe the former holder.
        /// </summary>
        public CertificateInfo WithoutPerson()
        {
            var (data, metadata) = TicketKeys.PassOn(ticket, newHolder: new([], []));
            return ticket.WithoutPersonalData() with { Data = data, Metadata = metadata };
        }
    }
}
