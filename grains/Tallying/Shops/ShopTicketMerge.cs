namespace Actors.Tallying;

/// <summary>Merges a shop's ticket into its certificate, without undoing what staff have changed (ADR 96).</summary>
internal sealed class ShopTicketMerge
{
    private readonly ShopTicketMatch _match;
    private readonly CertificateInfo? _current;
    private readonly ShopBaseline _before;
    private readonly ShopBaseline _during;
    private readonly ShopBaseline _after;

    public ShopTicketMerge(CertificateSecret secret, ShopTicketMatch match, ShopTicketValues wanted)
    {
        _match = match;
        _current = match.Current?.Ticket;
        _before = ShopBaseline.From(secret, match.Row);
        _during = ShopBaseline.From(secret, match.Row);
        _after = ShopBaseline.From(secret, match.Row);
        Edit = CreateEdit(wanted);
    }

    /// <summary>The change to save, or null if there is none.</summary>
    public BookedTicketEdit? Edit { get; }

    public ShopProblemKind? Problem { get; private set; }

    /// <summary>The row to store before the edit. It is right whether or not a crash prevents the edit.</summary>
    public ShopTicketRow RowBeforeEdit => _during.WriteTo(_match.Row);

    public ShopTicketRow RowAfterEdit => _after.WriteTo(_match.Row);

    /// <summary>Returns whether the buyer that a ticket got from the shop has been removed here.</summary>
    public static bool HasLostBuyer(CertificateSecret secret, ShopTicketMatch match)
    {
        var baseline = ShopBaseline.From(secret, match.Row);
        return match.Current?.Ticket.Booking is { BuyerName: "", BuyerEmail: "" } booking
            && baseline.Knows(ShopField.Booking)
            && !baseline.Has(ShopField.Booking, Format(booking));
    }

    private static string Format(Booking? booking) =>
        booking is null ? "" : $"{booking.Reference}\n{booking.BuyerName}\n{booking.BuyerEmail}";

    private static string Format(DateTimeOffset? start, DateTimeOffset? end) =>
        (start ?? end) is null
            ? ""
            : string.Create(CultureInfo.InvariantCulture, $"{start?.ToUnixTimeSeconds()}/{end?.ToUnixTimeSeconds()}");

    private static Holder ToHolder(CertificateInfo ticket) =>
        new(
            ticket.Id,
            ticket.Data,
            ticket.Metadata,
            ticket.ValidityStart,
            ticket.ValidityEnd,
            ticket.Revoked,
            Code: "",
            ticket.QrText,
            Change: 0
        );

    private BookedTicketEdit? CreateEdit(ShopTicketValues wanted)
    {
        var holder = _current is null ? null : ToHolder(_current);
        var validity = Merge(
            ShopField.Validity,
            Format(_current?.ValidityStart, _current?.ValidityEnd),
            Format(wanted.Validity.Start, wanted.Validity.End)
        );
        var booking = Merge(
            ShopField.Booking,
            Format(_current?.Booking),
            wanted.Booking is null ? null : Format(wanted.Booking)
        );
        var unchanged = new BookedTicket(_match.CertificateId, Change: new TicketChange(), IsTransfer: false);
        var ticket = unchanged with
        {
            Name = Merge(ShopField.Name, holder?.NameOrEmpty, wanted.Name),
            Email = Merge(ShopField.Email, holder?.Email, wanted.Email),
            Validity = validity is null ? null : wanted.Validity,
            Change = new TicketChange(
                Type: Merge(ShopField.Type, _current?.Type, wanted.Type),
                Note: Merge(ShopField.Note, _current?.Note, wanted.Note),
                Blocked: MergeBlock(wanted.State),
                Barcodes: MergeBarcodes(),
                Booking: booking is null ? null : wanted.Booking
            ),
        };
        return ticket == unchanged ? null : new(ticket, holder, Booking: null, WasTransferred: false);
    }

    /// <returns>The value to write, or null to keep the current one.</returns>
    private string? Merge(ShopField field, string? current, string? wanted)
    {
        current ??= "";
        if (wanted is null)
        {
            return null;
        }

        if (current != wanted && MayOverwrite(field, current, wanted))
        {
            _during.Add(field, current);
            _during.Add(field, wanted);
            _after.Set(field, wanted);
            return wanted;
        }

        var isNews = _before.Knows(field)
            ? !_before.Has(field, wanted)
            : wanted.Length > 0 && field is not (ShopField.Type or ShopField.Booking);
        if (current != wanted && isNews)
        {
            Problem ??= ShopProblemKind.EditKept;
            return null;
        }

        _during.Set(field, wanted);
        _after.Set(field, wanted);
        return null;
    }

    private bool MayOverwrite(ShopField field, string current, string wanted)
    {
        if (_before.Knows(field))
        {
            return _before.Has(field, current);
        }

        // The shop is newer than a file that was exported from it, but staff chose the types when they imported it.
        var isAsImported = _current is { Revision: 1 } && _current.Id == _match.Row.Certificate;
        return current.Length == 0 || (isAsImported && wanted.Length > 0 && field != ShopField.Type);
    }

    private bool? MergeBlock(ShopTicketState state)
    {
        var isBlocked = _current is { Blocked: true };
        var isOurBlock = isBlocked && (_before.Knows(ShopField.Block) || _match.IsBlockedByImport);
        var blocks = state != ShopTicketState.Valid;
        var isNewState = !_before.Has(ShopField.State, $"{state}");
        if (isNewState)
        {
            _during.Remove(ShopField.State);
        }

        _after.Set(ShopField.State, $"{state}");
        _after.Remove(ShopField.Block);
        var isStaffDecision = isBlocked ? !isOurBlock : blocks && !isNewState;
        if (isStaffDecision)
        {
            if (isBlocked != blocks)
            {
                Problem = isBlocked ? ShopProblemKind.RefusedHere : ShopProblemKind.EditKept;
            }

            return null;
        }

        if (blocks || isBlocked)
        {
            _during.Add(ShopField.Block, "");
        }

        if (blocks)
        {
            _after.Add(ShopField.Block, "");
        }

        return blocks == isBlocked ? null : blocks;
    }

    /// <summary>Replaces the shop's former barcode, and keeps those that staff added, such as a wristband.</summary>
    private BarcodeHash[]? MergeBarcodes()
    {
        var current = _current?.Barcodes ?? [];
        var next = current.Where(barcode => !_before.Has(ShopField.Barcode, barcode.Value)).ToList();
        _after.Remove(ShopField.Barcode);
        if (_match.Barcode is { } wanted)
        {
            next.Add(wanted);
            _during.Add(ShopField.Barcode, wanted.Value);
            _after.Add(ShopField.Barcode, wanted.Value);
        }

        return Barcodes.AreSame([.. next], current) ? null : [.. next.Distinct()];
    }
}
