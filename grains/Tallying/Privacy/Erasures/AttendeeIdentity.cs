namespace Actors.Tallying.Privacy;

/// <summary>
/// Tells an attendee's own values from those of a buyer, which the attendee's tickets and emails hold too.
/// </summary>
internal sealed class AttendeeIdentity
{
    private readonly HashSet<string> _ownValues = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _buyersValues = new(StringComparer.OrdinalIgnoreCase);

    /// <param name="tickets">The attendee's certificates.</param>
    public AttendeeIdentity(IEnumerable<AttendeeTicket> tickets)
    {
        foreach (var ticket in tickets)
        {
            var certificate = ticket.ToCertificate();
            _ownValues.Add(certificate.Email);
            _ownValues.UnionWith(ticket.ListOldValues().Select(pair => pair.Value));
            if (certificate.Booking is { } booking)
            {
                var values = TicketOwner.From(certificate).IsBuyer ? _ownValues : _buyersValues;
                values.UnionWith([booking.BuyerName, booking.BuyerEmail]);
            }
        }

        _buyersValues.Remove("");
    }

    /// <summary>Returns whether a value is the name or the address of a buyer who is not the attendee.</summary>
    public bool IsBuyers(string value) => _buyersValues.Contains(value.Trim());

    /// <remarks>
    /// An address that no ticket has any more can be a former buyer's, or a stranger's after a typing mistake.
    /// </remarks>
    public bool IsOwnAddress(string? address) =>
        address is not null && _ownValues.Contains(address) && !IsBuyers(address);
}
