namespace Actors.Tallying;

/// <summary>Which ticket and holder a certificate belongs to. It is set at creation and never changes.</summary>
/// <remarks>The IDs are references and never credentials: a former certificate gives no access to a later one.</remarks>
/// <param name="TicketId">The UUID of the ticket's first certificate.</param>
/// <param name="HolderId">The UUID of the first certificate that this holder had for the ticket.</param>
/// <param name="Ordinal">The number of the ticket's certificates before this one.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.ticket-lineage")]
public sealed record TicketLineage(Guid TicketId, Guid HolderId, int Ordinal)
{
    /// <summary>Returns the lineage of the certificate that follows this one.</summary>
    public static TicketLineage After(CertificateInfo previous, Guid holderId) =>
        new(previous.TicketId, holderId, previous.Ordinal + 1);
}
