namespace Actors.Tallying.Ticketing;

/// <summary>The rules on identity and replacement that all sources of bookings share.</summary>
public static class BookingRules
{
    /// <summary>Only an import creates a larger booking. That one cannot be edited or checked in as a whole.</summary>
    public const int MaxTickets = 100;

    /// <summary>
    /// Returns the booking with these details, or null if there are none. Its reference identifies it. Without one, all
    /// tickets of a buyer form one booking.
    /// </summary>
    public static Booking? Create(CertificateSecret secret, string reference, string buyerName, string buyerEmail)
    {
        var key = reference.Length > 0 ? GetReferenceKey(reference) : GetBuyerKey(buyerName, buyerEmail);
        return key is null ? null : new(secret.GetBookingId(key), reference, buyerName, buyerEmail);
    }

    /// <summary>Returns the text that identifies a buyer, or null if there is none.</summary>
    public static string? GetBuyerKey(string name, string email)
    {
        if (email.Length > 0)
        {
            return $"email:{email.ToUpperInvariant()}";
        }

        return name.Length > 0 ? $"name:{NameKey.From(name)}" : null;
    }

    /// <summary>Applies a source's details to a ticket's booking. An empty detail keeps its value.</summary>
    /// <remarks>Another booking inherits nothing, and another buyer's address does not inherit the name.</remarks>
    public static Booking? Merge(CertificateSecret secret, Booking? current, Booking given)
    {
        if (given is { Reference: "", BuyerName: "", BuyerEmail: "" })
        {
            return current;
        }

        var kept = current is null || IsOtherBooking(current, given) ? Booking.None : current;
        var keptName = HolderChangeRules.AreOtherAddresses(kept.BuyerEmail, given.BuyerEmail) ? "" : kept.BuyerName;
        return Create(
            secret,
            kept.Reference.Length > 0 ? kept.Reference : given.Reference,
            given.BuyerName.Length > 0 ? given.BuyerName : keptName,
            given.BuyerEmail.Length > 0 ? given.BuyerEmail : kept.BuyerEmail
        );
    }

    /// <summary>Returns the booking of a transferred ticket, or <see cref="Booking.None"/>.</summary>
    /// <param name="next">The new holder, with the booking that the command states, if any.</param>
    /// <param name="former">The owners of the ticket's earlier certificates, oldest first. Never empty.</param>
    /// <param name="isSignUp">Whether the stated booking, or else the current one, comes from a sign-up.</param>
    /// <remarks>
    /// A ticket stays in its booking, unless that would hand it back to a former holder. A sign-up's link opens all its
    /// tickets and its answers describe their holders, so a transfer always leaves it. A former holder or buyer who
    /// gets a ticket back also gets the booking back.
    /// </remarks>
    internal static Booking Transfer(TicketOwner next, IReadOnlyList<TicketOwner> former, bool isSignUp)
    {
        var returning = former.LastOrDefault(IsReturning);
        var booking = next.Booking ?? former[^1].Booking ?? returning?.Booking ?? Booking.None;
        if (booking.Id == returning?.Booking?.Id)
        {
            return booking;
        }

        var fallsToFormerHolder =
            next is { Email: "", Booking: null } && former.Any(owner => (owner with { Booking = booking }).IsBuyer);
        return isSignUp || fallsToFormerHolder ? Booking.None : booking;

        bool IsReturning(TicketOwner owner) =>
            owner.Booking is { } held
            && (
                owner.IsSamePersonAs(next)
                || new TicketOwner(held.BuyerName, held.BuyerEmail, held).IsSamePersonAs(next)
            );
    }

    private static bool IsOtherBooking(Booking current, Booking given) =>
        current.Reference.Length > 0
            ? given.Reference.Length > 0 && given.Id != current.Id
            : HolderChangeRules.IsAnotherPerson(new(current.BuyerName), new(given.BuyerName));

    private static string GetReferenceKey(string reference) =>
        $"reference:{PersonKey.NormalizeNumber(reference).ToUpperInvariant()}";
}
