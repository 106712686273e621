namespace Actors.Tallying.Ticketing;

/// <summary>The messages of the grains cannot have a <see cref="TicketHolder"/>, which is in a higher layer.</summary>
public static class TicketHolderExtensions
{
    public static TicketHolder ReadHolder(this CertificateInfo certificate) =>
        TicketHolder.Read(certificate.Data, certificate.Metadata);
}
