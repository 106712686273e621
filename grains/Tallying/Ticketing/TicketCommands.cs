namespace Actors.Tallying.Ticketing;

/// <summary>Builds every <see cref="SaveCertificate"/>, for <see cref="Tickets"/> and a ticket's own grains.</summary>
internal static class TicketCommands
{
    private static readonly CertificateContent s_blank = new([], [], ValidityStart: null, ValidityEnd: null);

    public static SaveCertificate Issue(string campaign, NewTicket ticket) =>
        Create(campaign, s_blank, ticket.Details, openingEntries: ticket.OpeningEntries);

    public static SaveCertificate IssueWalkIn(string campaign, TicketEdit edit, bool isReplacement) =>
        Create(campaign, s_blank, edit, isReplacement: isReplacement);

    public static SaveCertificate Change(CertificateInfo current, TicketEdit edit)
    {
        // Start from what the caller expects. The grain's copy may be stale, and is reloaded if the two differ.
        var content = edit.Expected ?? current.GetContent();
        if (edit.ExpectedValidity is { } validity)
        {
            content = content with { ValidityStart = validity.Start, ValidityEnd = validity.End };
        }

        // The expected content also tells PassPeriods that a new end is meant, and is not a shop's repetition.
        return Create(current.Campaign, content, edit with { Expected = content });
    }

    public static SaveCertificate Transfer(string campaign, CertificateInfo current, TicketEdit newHolder) =>
        Create(campaign, current.WithoutPerson().GetContent(), newHolder);

    /// <summary>A transferred ticket keeps its type, block and session, unless the transfer states others.</summary>
    public static TicketChange CompleteTransfer(
        TicketChange stated,
        CertificateInfo old,
        Guid replacement,
        Booking booking
    ) =>
        stated with
        {
            Type = stated.Type ?? old.Type,
            Blocked = stated.Blocked ?? old.Blocked,
            Booking = booking,
            SessionId = stated.SessionId ?? old.SessionId,
            IsReplacement = true,
            Lineage = stated.Lineage ?? TicketLineage.After(old, holderId: replacement),
        };

    /// <summary>The former holder gets everything back, but only the barcodes that never stopped working.</summary>
    public static SaveCertificate TransferBack(CertificateInfo current, CertificateInfo former, Guid holderId)
    {
        var edit = new TicketEdit(
            former.Type ?? "",
            former.Blocked,
            former.Note,
            [.. (former.Barcodes ?? []).Intersect(current.Barcodes ?? [])],
            former.Booking ?? Booking.None,
            Expected: current.GetContent(),
            SessionId: former.SessionId ?? Guid.Empty
        );
        var command = Create(former.Campaign, former.GetContent(), edit, former.Pass ?? Pass.Empty);
        return command with { Ticket = command.Ticket! with { Lineage = TicketLineage.After(current, holderId) } };
    }

    /// <summary>Returns the command that saves a certificate's content and pass as they are.</summary>
    public static SaveCertificate Copy(CertificateInfo certificate) =>
        Create(certificate.Campaign, certificate.GetContent(), new TicketEdit(), certificate.Pass);

    private static SaveCertificate Create(
        string campaign,
        CertificateContent content,
        TicketEdit edit,
        Pass? pass = null,
        int openingEntries = 0,
        bool isReplacement = false
    )
    {
        var (data, metadata) = edit.Fields ?? new(content.Data, content.Metadata);
        if ((edit.Name ?? edit.Email) is not null)
        {
            var name = edit.Name is null ? null : PersonName.FromFull(edit.Name);
            (data, metadata) = TicketHolder.Write(data, metadata, name, edit.Email);
        }

        var (start, end) = edit.Validity ?? new(content.ValidityStart, content.ValidityEnd);
        var change = new TicketChange(
            edit.Type,
            edit.Blocked,
            edit.Note,
            edit.Barcodes,
            edit.Booking,
            pass,
            openingEntries,
            edit.SessionId,
            IsReplacement: isReplacement
        );
        return new SaveCertificate(campaign, data, metadata, start, end, edit.Expected, change);
    }
}
