using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Combines a row's values with those of its ticket.</summary>
internal sealed class RowMerge(PlannedRow row)
{
    private readonly IncomingTicket _incoming = row.Incoming;
    private readonly ImportContext _context = row.Incoming.Context;

    /// <summary>The name on the existing certificate, or an empty string.</summary>
    public string CurrentName =>
        row.Ticket is { } known ? TicketHolder.Read(WithoutBarcodes(known.Data), metadata: []).Name.Full : "";

    public bool ClearsName => ListClearedKeys().Contains(ImportedValue.NameKey);

    /// <summary>The booking that a quantity gave the attendee follows corrections, even with one ticket left.</summary>
    private Booking? GivenBooking =>
        row.Booking ?? (HasBookingFromQuantity ? CreateOwnBooking(_incoming.Name.Full, _incoming.OwnEmail) : null);

    private bool HasBookingFromQuantity =>
        _context.Table.Columns[AttendeeFields.Quantity] > 0
        && row is { IsTransfer: false, Ticket: { Booking.Reference: "" } known }
        && known.Booking == CreateOwnBooking(CurrentName, known.Email);

    private bool KeepsEnd => (_incoming.RepeatsEnd && row.Ticket is not null) || PassEndRules.LeavesEndToPeriod(row);

    /// <summary>A session sets the validity, so the file's dates do not apply.</summary>
    private bool HasSession => (row.SessionId ?? row.Ticket?.SessionId) is not null;

    /// <summary>Returns the values that the row would write, each with the ticket's current value.</summary>
    public IEnumerable<ImportedValue> ListValues() =>
        ListStatedValues().Where(value => value.InFile.Length > 0 || value.Current.Length > 0);

    /// <summary>Returns the <see cref="ListValues">values</see>, and those that are empty on both sides.</summary>
    public IEnumerable<ImportedValue> ListStatedValues()
    {
        var known = row.Ticket;
        if (!row.IsValid)
        {
            const string Blocked = ImportedValue.BlockedKey;
            yield return new(Blocked, AttendeeFields.Status.Label, Blocked, known?.Blocked is true ? Blocked : "");
            yield break;
        }

        var data = WithoutBarcodes(known?.Data ?? []);
        var currentName = CurrentName;
        if (_incoming.Name.Full.Length > 0)
        {
            yield return new(ImportedValue.NameKey, AttendeeFields.Name.Label, _incoming.Name.Full, currentName);
        }

        if (
            WritesCategory(
                keepsName: known is not null && (_incoming.Name.Full.Length == 0 || _incoming.Name.Full == currentName)
            )
        )
        {
            var current = TicketKeys.ReadCategory(data);
            yield return new(ImportedValue.CategoryKey, AttendeeFields.Category.Label, _incoming.Category, current);
        }

        var metadata = WithoutBarcodes(known?.Metadata ?? []);
        var holder = known is null ? TicketHolder.None : TicketHolder.Read(data, metadata);
        foreach (var entry in ListMetadata())
        {
            var key = ImportedValue.GetMetadataKey(entry.Key);
            var stored = entry.Key switch
            {
                HolderKeys.Email => holder.Email,
                HolderKeys.Company => holder.Company,
                HolderKeys.LatinName => holder.LatinName,
                TicketKeys.Reference => TicketKeys.ReadReference(metadata),
                _ => metadata.GetField(entry.Key),
            };
            yield return new(key, GetLabel(entry.Key), entry.Value, stored);
        }

        foreach (var value in ListBookingValues().Where(value => value.InFile.Length > 0))
        {
            yield return value;
        }

        foreach (var value in ListEmptyCells())
        {
            yield return value;
        }

        if (row.Type is not null)
        {
            yield return new(ImportedValue.TypeKey, AttendeeFields.Type.Label, row.Type.Id, known?.Type ?? "");
        }

        if (row.SessionId is { } id)
        {
            yield return new(ImportedValue.SessionKey, AttendeeFields.Session.Label, $"{id}", $"{known?.SessionId}");
        }

        if (HasSession)
        {
            yield break;
        }

        if (_context.Table.Columns[AttendeeFields.ValidityStart] > 0)
        {
            var label = AttendeeFields.ValidityStart.Label;
            yield return new(
                ImportedValue.StartKey,
                label,
                $"{_incoming.ValidityStart:u}",
                $"{known?.ValidityStart:u}"
            );
        }

        if (_context.Table.Columns[AttendeeFields.ValidityEnd] > 0 && !KeepsEnd)
        {
            var label = AttendeeFields.ValidityEnd.Label;
            yield return new(ImportedValue.EndKey, label, $"{_incoming.ValidityEnd:u}", $"{known?.ValidityEnd:u}");
        }
    }

    /// <summary>
    /// Builds the edit to save. If the attendee already has a ticket, the fields that are not in the file are kept,
    /// unless they contain a barcode. An empty cell clears its value, unless the row keeps that. A ticket that is not
    /// valid in the file is only blocked. A transfer keeps nothing of the former holder.
    /// </summary>
    public TicketEdit ToEdit()
    {
        var known = row.IsTransfer ? row.Ticket?.WithoutPerson() : row.Ticket;
        if (!row.IsValid && known is not null)
        {
            return new(
                Blocked: true,
                Fields: new(known.Data, known.Metadata),
                Validity: new(known.ValidityStart, known.ValidityEnd),
                Expected: known.GetContent()
            );
        }

        var takesStart = !HasSession && Takes(AttendeeFields.ValidityStart, ImportedValue.StartKey);
        var takesEnd = !HasSession && Takes(AttendeeFields.ValidityEnd, ImportedValue.EndKey) && !KeepsEnd;
        var cleared = ListClearedKeys();
        return new(
            Type: cleared.Contains(ImportedValue.TypeKey) ? "" : MergeType(),
            Blocked: row.LiftsBlock ? false : null,
            Barcodes: MergeBarcodes(),
            Booking: ClearBooking(MergeBooking(), cleared),
            Fields: MergeFields(known, cleared),
            Validity: new(
                takesStart ? _incoming.ValidityStart : known?.ValidityStart,
                takesEnd ? _incoming.ValidityEnd : known?.ValidityEnd
            ),
            Pass: HasSession ? null : PassEndRules.FindEndlessPass(row),
            Expected: row.Ticket?.GetContent(),
            SessionId: row.JoinsSession ? row.SessionId : null,
            Scope: row.SetsScope ? row.Scope : null
        );
    }

    private IEnumerable<ImportedValue> ListEmptyCells()
    {
        var known = row.Ticket;
        var stored = new TicketFields(WithoutBarcodes(known?.Data ?? []), WithoutBarcodes(known?.Metadata ?? []));
        return new EmptyCells(row, stored, GivenBooking ?? Booking.None).List();
    }

    private List<string> ListClearedKeys()
    {
        if (row.Ticket is null)
        {
            return [];
        }

        var cleared = ListEmptyCells().Where(value => value.Current.Length > 0 && !row.KeptValues.Contains(value.Key));
        return [.. cleared.Select(value => value.Key)];
    }

    private string? MergeType() => row.KeptValues.Contains(ImportedValue.TypeKey) ? null : row.Type?.Id;

    private BarcodeHash[]? MergeBarcodes()
    {
        if (row.RemovedBarcode is { } removed)
        {
            return Array.FindAll(row.Ticket!.Barcodes!, barcode => barcode != removed);
        }

        return row.IsTransfer || row.SetsBarcode ? row.ListedBarcodes : null;
    }

    private TicketFields MergeFields(CertificateInfo? known, List<string> cleared)
    {
        var data = WithoutBarcodes(known?.Data ?? []);
        var metadata = WithoutBarcodes(known?.Metadata ?? []);
        var removals = cleared.Select(ImportedValue.FindField).OfType<string>().Select(key => new TextPair(key, ""));
        foreach (var (key, value) in removals.Concat(ListMetadata()))
        {
            if (!row.KeptValues.IsEmpty && row.KeptValues.Contains(ImportedValue.GetMetadataKey(key)))
            {
                continue;
            }

            (data, metadata) = key switch
            {
                HolderKeys.Email => TicketHolder.Write(data, metadata, email: value),
                HolderKeys.Company => TicketHolder.Write(data, metadata, company: value),
                HolderKeys.LatinName => TicketHolder.Write(data, metadata, latinName: value),
                TicketKeys.Reference => (data, TicketKeys.WriteReference(metadata, value)),
                _ => (data, metadata.SetField(key, value)),
            };
        }

        // The parts follow the name. While the name stays the same, staff may have divided it differently.
        var keepsName = known is not null && (!row.TakesName || known.NameOrEmpty == _incoming.Name.Full);
        var hasParts = row.TakesName && _incoming.Name.Surname.Length > 0;
        var gainsParts = keepsName && hasParts && TicketHolder.Read(data, metadata).Name.Surname.Length == 0;
        if (!keepsName || gainsParts || cleared.Contains(ImportedValue.NameKey))
        {
            (data, metadata) = TicketHolder.Write(data, metadata, _incoming.Name);
        }

        if (WritesCategory(keepsName) && !row.KeptValues.Contains(ImportedValue.CategoryKey))
        {
            data = TicketKeys.WriteCategory(data, _incoming.Category);
        }

        return new(data, metadata);
    }

    private static LocalizableText GetLabel(string metadataKey) =>
        metadataKey switch
        {
            HolderKeys.Email => AttendeeFields.Email.Label,
            TicketKeys.Reference => AttendeeFields.TicketNumber.Label,
            HolderKeys.Company => AttendeeFields.Company.Label,
            HolderKeys.LatinName => AttendeeFields.LatinName.Label,
            _ => Verbatim(metadataKey),
        };

    /// <summary>A ticket that has its buyer's address as its own follows a change of that address.</summary>
    private ImmutableArray<TextPair> ListMetadata()
    {
        var followsBuyer =
            _incoming.OwnEmail.Length == 0
            && !row.HasEmptyCell(AttendeeFields.Email)
            && !row.IsTransfer
            && row.Ticket is { Email: not "" } known
            && known.Email == (known.Booking?.BuyerEmail ?? known.Email);
        return followsBuyer && row.Booking is { BuyerEmail: not "" } booking
            ? [new(HolderKeys.Email, booking.BuyerEmail), .. _incoming.ListMetadata()]
            : _incoming.ListMetadata();
    }

    private ImportedValue[] ListBookingValues()
    {
        if (GivenBooking is not { } given)
        {
            return [];
        }

        var current = row.Ticket?.Booking ?? Booking.None;
        var reference = given.Id == current.Id ? current.Reference : given.Reference;
        return
        [
            new(ImportedValue.BookingKey, AttendeeFields.BookingReference.Label, reference, current.Reference),
            new(ImportedValue.BuyerNameKey, AttendeeFields.BuyerName.Label, given.BuyerName, current.BuyerName),
            new(ImportedValue.BuyerEmailKey, AttendeeFields.BuyerEmail.Label, given.BuyerEmail, current.BuyerEmail),
        ];
    }

    /// <summary>Returns the ticket's booking after the import, or null to leave it as it is.</summary>
    private Booking? MergeBooking()
    {
        if (GivenBooking is not { } given || row.KeptValues.Contains(ImportedValue.BookingKey))
        {
            return null;
        }

        if (row.Ticket is not { Booking: var current })
        {
            return given;
        }

        var taken = given with
        {
            BuyerName = row.KeptValues.Contains(ImportedValue.BuyerNameKey) ? "" : given.BuyerName,
            BuyerEmail = row.KeptValues.Contains(ImportedValue.BuyerEmailKey) ? "" : given.BuyerEmail,
        };
        return taken == current ? null : BookingRules.Merge(_context.Secret, current, taken);
    }

    /// <param name="merged">The result of <see cref="MergeBooking"/>.</param>
    private Booking? ClearBooking(Booking? merged, List<string> cleared)
    {
        if (
            !cleared.Exists(key =>
                key is ImportedValue.BookingKey or ImportedValue.BuyerNameKey or ImportedValue.BuyerEmailKey
            )
        )
        {
            return merged;
        }

        var booking = merged ?? row.Ticket!.Booking!;
        var remainder = BookingRules.Create(
            _context.Secret,
            cleared.Contains(ImportedValue.BookingKey) ? "" : booking.Reference,
            cleared.Contains(ImportedValue.BuyerNameKey) ? "" : booking.BuyerName,
            cleared.Contains(ImportedValue.BuyerEmailKey) ? "" : booking.BuyerEmail
        );
        return remainder ?? Booking.None;
    }

    private Booking? CreateOwnBooking(string name, string email) =>
        BookingRules.Create(_context.Secret, "", ColumnText.Truncate(name), email);

    private bool Takes(ImportField field, string key) =>
        _context.Table.Columns[field] > 0 && !row.KeptValues.Contains(key);

    /// <remarks>
    /// The category is part of the QR code. If it only repeats the ticket type, an upgrade must not change it.
    /// </remarks>
    private bool WritesCategory(bool keepsName)
    {
        var column = _context.Table.Columns[AttendeeFields.Category];
        var isEmptied = _incoming.ExportedTicket is null && row.HasEmptyCell(AttendeeFields.Category);
        return column > 0 && (!keepsName || isEmptied || column != _context.Table.Columns[AttendeeFields.Type]);
    }

    /// <summary>Removes the clear copies of barcodes that earlier imports stored.</summary>
    private ImmutableArray<TextPair> WithoutBarcodes(ImmutableArray<TextPair> fields) =>
        fields.IsEmpty
            ? fields
            : fields.RemoveAll(pair => _context.Detector.ContainsBarcode(pair.Value, _incoming.BarcodeCell));
}
