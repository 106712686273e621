namespace Actors.Tallying.Privacy;

/// <summary>Erases what the attendee list and a shop's records have copied from a certificate.</summary>
public sealed class CertificateCopyStore(Tables tables)
{
    internal async Task EraseAsync(string campaign, Guid certificate, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            [
                tables.Lock(AdvisoryLock.TallyLists),
                AttendeesErasure.EraseAttendee(campaign, certificate),
                ShopTicketStore.ErasePerson(certificate),
            ],
            cancellationToken
        );
}
