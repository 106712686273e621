namespace Actors.Tallying.Ticketing;

/// <summary>
/// The values by which an import recognises an attendee: the normalised ticket number, email address and name. A
/// missing value is an empty string.
/// </summary>
public sealed record PersonKey(string TicketNumber, string Email, string Name)
{
    /// <summary>
    /// The text that identifies the attendee: the ticket number if there is one, otherwise the email address and name.
    /// </summary>
    public string Identity => TicketNumber.Length > 0 ? TicketNumber : $"{Email}\n{Name}";

    public static PersonKey Create(string reference, string email, string name) =>
        new(NormalizeNumber(reference), email.ToLowerInvariant(), NameKey.From(name));

    public static PersonKey From(CertificateInfo ticket) =>
        Create(ticket.Reference, ticket.Recipient, ticket.NameOrEmpty);

    /// <summary>Removes the leading zeros of a ticket number, because spreadsheets drop them.</summary>
    public static string NormalizeNumber(string reference)
    {
        var isNumeric = reference.Length > 0 && reference.All(char.IsAsciiDigit);
        return isNumeric ? reference.TrimStart('0').PadLeft(1, '0') : reference;
    }
}
