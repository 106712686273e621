namespace Actors.Tallying.Ticketing;

/// <summary>The stored keys of erasures. A source reads them, so that it brings no erased person back.</summary>
internal static class ErasureKeys
{
    public const string AttendeeKind = "attendee";
    public const string BuyerKind = "buyer";

    public static string GetBuyerId(string campaign, Booking booking, CertificateSecret secret)
    {
        var buyer = secret.GetBookingId(BookingRules.GetBuyerKey(booking.BuyerName, booking.BuyerEmail) ?? "");
        return $"{campaign}:{booking.Id:N}:{buyer:N}";
    }
}
