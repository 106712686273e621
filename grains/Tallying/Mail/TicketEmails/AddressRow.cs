namespace Actors.Tallying.Mail;

/// <summary>The columns of a certificate <c>c</c> that decide where its emails go.</summary>
internal record AddressRow
{
    public const string Columns = "c.certificate, c.metadata, c.buyer_email";

    public required Guid Certificate { get; init; }

    public required string Metadata { get; init; }

    public required string? BuyerEmail { get; init; }

    public string GetAddress() => GetAddress(Metadata, BuyerEmail);

    public static string GetAddress(string metadata, string? buyerEmail) =>
        TicketHolder.GetRecipient(
            TextPairColumn.Parse(metadata).FirstOrDefault(pair => pair.Key == HolderKeys.Email)?.Value,
            Booking.None with
            {
                BuyerEmail = buyerEmail ?? "",
            }
        );
}
