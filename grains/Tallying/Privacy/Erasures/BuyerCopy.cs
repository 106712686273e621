namespace Actors.Tallying.Privacy;

/// <summary>The buyer of one certificate, and the latest email of that certificate.</summary>
/// <param name="HasMessages">Whether staff wrote to the buyer about this certificate.</param>
internal sealed record BuyerCopy(
    string Campaign,
    string CampaignName,
    long Change,
    Guid Certificate,
    Guid Booking,
    string Reference,
    string Name,
    string Email,
    string? MailId,
    string? MailAddress,
    bool HasOwnAddress,
    bool HasMessages
)
{
    public const string CampaignNameSql =
        "coalesce((SELECT l.name FROM tally_campaign_list l WHERE l.slug = c.campaign), c.campaign)";

    public const string SelectSql = $"""
        SELECT c.campaign, {CampaignNameSql} AS campaign_name,
          c.change, c.certificate, c.booking, coalesce(c.booking_reference, '') AS reference,
          coalesce(c.buyer_name, '') AS name, coalesce(c.buyer_email, '') AS email,
          m.mail AS mail_id, m.address AS mail_address, c.holder_email IS NOT NULL AS has_own_address,
          EXISTS (SELECT 1 FROM tally_outbox w
            WHERE w.certificate = c.certificate AND w.message IS NOT NULL
              AND (lower(w.address) = lower(c.buyer_email) OR c.holder_email IS NULL)) AS has_messages
        FROM tally_certificate c LEFT JOIN tally_outbox m ON {OutboxSql.IsOwnTicketMail}
        WHERE coalesce(c.buyer_name, c.buyer_email) IS NOT NULL
        """;

    /// <remarks>A ticket without an address of its own may have gone to an earlier address of the buyer.</remarks>
    public bool WasSentToBuyer =>
        MailId is not null && (!HasOwnAddress || Email.Equals(MailAddress, StringComparison.OrdinalIgnoreCase));

    public Booking ToBooking() => new(Booking, Reference, Name, Email);
}
