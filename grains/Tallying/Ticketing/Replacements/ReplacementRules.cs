namespace Actors.Tallying.Ticketing;

/// <summary>Decides the values of the certificate that continues a ticket. All methods are pure functions.</summary>
/// <remarks>They start from a copy of the former certificate, so a field stays unless a rule removes it.</remarks>
internal static class ReplacementRules
{
    /// <summary>Returns the replacement of a lost certificate. The barcodes are lost with it.</summary>
    public static CertificateInfo Replace(CertificateInfo old, Guid id) =>
        old with
        {
            Id = id,
            Lineage = TicketLineage.After(old, old.HolderId),
            Version = 0,
            FirstVersion = old.FirstVersion ?? old.Version,
            Revision = 0,
            QrText = "",
            PastTerms = null,
            Barcodes = null,
            Revoked = false,
            Erased = false,
            Deleted = false,
            IsAsImported = false,
        };

    /// <summary>Fixes the content that a transfer gives to the new holder.</summary>
    /// <param name="holderId">The ID of a former holder who gets the ticket back, or null for a new holder.</param>
    public static AcceptedTransfer PlanTransfer(CertificateInfo current, TicketEdit newHolder, Guid? holderId)
    {
        var next = CertificateEdits.Apply(current.WithoutPerson(), newHolder);
        var rest = newHolder with { Fields = null, Name = null, Email = null, Validity = null, Expected = null };
        return new(next.Data, next.Metadata, next.ValidityStart, next.ValidityEnd, rest, holderId);
    }

    /// <summary>Returns the new holder's certificate, which continues the balance and the period of a pass.</summary>
    /// <param name="booking">The result of <see cref="BookingRules.Transfer"/>.</param>
    public static CertificateInfo Transfer(
        CertificateInfo old,
        Guid id,
        AcceptedTransfer transfer,
        Booking booking,
        EntryRules rules,
        DateTimeOffset now
    )
    {
        var edit = transfer.ToEdit() with { Booking = booking };
        var next = CertificateEdits.Apply(Replace(old.WithoutPerson(), id), edit) with
        {
            Lineage = TicketLineage.After(old, transfer.HolderId ?? id),
            FirstVersion = null,
        };
        return PassPeriods.ApplyTo(next, old, edit, rules, now);
    }

    /// <summary>The former holder gets everything back, but only the barcodes that never stopped working.</summary>
    public static TicketEdit CreateReturn(CertificateInfo current, CertificateInfo former) =>
        TicketEdit.From(former) with
        {
            Barcodes = [.. (former.Barcodes ?? []).Intersect(current.Barcodes ?? [])],
            Expected = current.GetContent(),
        };
}
