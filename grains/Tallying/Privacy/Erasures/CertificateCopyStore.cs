namespace Actors.Tallying.Privacy;

/// <summary>Erases what the attendee list, a shop's records and reminders have copied from a certificate.</summary>
public sealed class CertificateCopyStore(Tables tables)
{
    internal async Task EraseAsync(string campaign, Guid certificate, CancellationToken cancellationToken)
    {
        // Retention erases a replaced certificate on its own, while its holder keeps the pass and its reminders.
        var holder = await tables.FindAsync<Guid?>(
            $"""
            SELECT {TicketSql.HolderId("c")} AS holder FROM tally_certificate c
            WHERE c.certificate = @certificate AND NOT {TicketSql.IsReplacedForHolder("c")}
            """,
            new { certificate },
            cancellationToken
        );
        var reminders = holder is { } id ? PassReminderStore.EraseHolder(campaign, id) : [];
        await tables.WriteAsync(
            [
                tables.Lock(AdvisoryLock.TallyLists),
                AttendeesErasure.EraseAttendee(campaign, certificate),
                ShopTicketStore.ErasePerson(certificate),
                .. reminders,
            ],
            cancellationToken
        );
    }
}
