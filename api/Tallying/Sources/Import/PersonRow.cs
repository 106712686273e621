using System.Text.RegularExpressions;
using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>A row of an import file, parsed as an attendee and their ticket.</summary>
internal sealed partial class PersonRow
{
    private const int MaxHeaderLength = 50;

    private static readonly ImportProblem s_emailInvalid = new(
        "email_invalid",
        Translatable("The email address is not valid, so it is left out. The ticket cannot be sent to it.")
    );

    private static readonly ImportProblem s_extraNumberRounded = new(
        ImportTable.NumberRounded.Code,
        Translatable("A spreadsheet has rounded a long number in this row. Format its column as text.")
    );

    private readonly ImportTable _table;
    private readonly BarcodeDetector _detector;
    private readonly CertificateSecret _secret;
    private readonly PersonName _name;
    private readonly string _ownEmail;
    private readonly string _barcodeText;
    private readonly string _category;
    private readonly bool _hasInvalidEmail;

    /// <summary>The metadata to store, other than the parts of the name. An empty value removes its field.</summary>
    private readonly TextPair[] _metadata;
    private readonly DateTimeOffset? _validityStart;
    private readonly DateTimeOffset? _validityEnd;

    public PersonRow(ImportContext context, SheetRow row)
    {
        var table = context.Table;
        var zone = context.Zone;
        _table = table;
        _detector = context.Detector;
        _secret = context.Secret;
        ExportedTicket = context.Exported.Find(row);
        _barcodeText = table.GetCell(row, AttendeeFields.Barcode);
        BarcodeCell = row[table.Columns[AttendeeFields.Barcode]];
        Barcode = Barcodes.IsValid(_barcodeText) ? context.Secret.HashBarcode(_barcodeText) : null;
        _name = context.Names.Read(column => ReadText(row, column));
        var reference = ReadText(row, AttendeeFields.TicketNumber);
        var attendeeEmail = ReadText(row, AttendeeFields.Email);
        var emailCell = attendeeEmail.Length > 0 ? attendeeEmail : ReadText(row, AttendeeFields.BuyerEmail);
        _hasInvalidEmail = emailCell.Length > 0 && !MailAddresses.IsValid(emailCell);
        var email = _hasInvalidEmail ? "" : emailCell;
        _ownEmail = attendeeEmail.Length > 0 ? email : "";
        Booking = BookingColumns.Read(field => ReadText(row, field), _secret);
        var hasDates =
            table.TryReadTime(table.GetCell(row, AttendeeFields.ValidityStart), zone, isEnd: false, out _validityStart)
            && table.TryReadTime(table.GetCell(row, AttendeeFields.ValidityEnd), zone, isEnd: true, out _validityEnd);
        _category = ReadText(row, AttendeeFields.Category);
        var typeLabel = ReadText(row, AttendeeFields.Type);
        var company = ReadText(row, AttendeeFields.Company);
        TextPair[] standardFields =
        [
            new(HolderKeys.Email, _ownEmail),
            new(Holder.ReferenceField, reference),
            new(HolderKeys.Company, company),
            new(HolderKeys.LatinName, ReadText(row, AttendeeFields.LatinName)),
        ];
        var extraFields = table.MetadataColumns.IsEmpty
            ? []
            : ReadExtraFields(row).ExceptBy(standardFields.Select(entry => entry.Key), entry => entry.Key);
        _metadata = [.. standardFields.Where(entry => entry.Value.Length > 0), .. extraFields];
        Type = context.Types.Match(typeLabel);
        var details = ImportRow.JoinDetails(
            emailCell,
            company,
            reference,
            Booking?.Reference,
            _name.Full.Length == 0 ? Booking?.BuyerName : null,
            ImportTable.Mask(BarcodeCell),
            _category,
            typeLabel == _category ? null : typeLabel,
            (_validityStart ?? _validityEnd) is null
                ? null
                : $"{Local(_validityStart)} → {Local(_validityEnd, isEnd: true)}"
        );
        Key = PersonKey.Create(reference, email, _name.Full);
        var status = context.Screening.GetStatus(row);
        Status =
            status < RowStatus.Cancelled && context.Types.IsWithoutTicket(typeLabel) ? RowStatus.Cancelled : status;
        Result = new ImportRow(row, _name.Full, details, ImportOutcome.New);
        if (!TakesPart)
        {
            var outcome = Status is RowStatus.Skipped ? ImportOutcome.Skipped : ImportOutcome.Undecided;
            Result = Result.WarnIfProblem(context.Screening.FindReason(row)) with { Outcome = outcome };
            return;
        }

        var problem = table.Validate(row, AttendeeFields.TicketNumber, AttendeeFields.Barcode);
        if (problem is null && IsValidInShop)
        {
            problem = ValidateBarcode() ?? Validate(_name.Full, hasDates);
        }

        Result = Result.RejectIfProblem(problem);

        string Local(DateTimeOffset? time, bool isEnd = false) =>
            time is { } known ? ImportedValue.FormatLimit(known, zone, isEnd) : "…";
    }

    /// <summary>The row's ticket type, or null to keep the attendee's current type.</summary>
    public TicketType? Type { get; }

    public PersonKey Key { get; }

    /// <summary>The ticket from which the row was exported, or null.</summary>
    public Holder? ExportedTicket { get; }

    /// <summary>The booking as the file has it, or null.</summary>
    public Booking? Booking { get; set; }

    public TicketOwner Owner => new(_name.Full, _ownEmail, Booking);

    /// <summary>
    /// What tells rows apart if they have no ticket numbers or barcodes. The same person in another order has another
    /// ticket, and nameless tickets differ only in their type.
    /// </summary>
    public string IdentityWithoutNumber =>
        Booking switch
        {
            not null when Key.Name.Length == 0 => GetNamelessIdentity(Key.Email),
            { Reference: not "" } booking => $"{booking.Id}\n{Key.Email}\n{Key.Name}",
            _ => (Key with { TicketNumber = "" }).Identity,
        };

    /// <summary>The hash of the row's barcode, or null if it has no valid one.</summary>
    public BarcodeHash? Barcode { get; }

    /// <summary>The barcode with collapsed white space, as it would appear in another cell. It is a secret.</summary>
    public string BarcodeCell { get; }

    /// <summary>Whether the row has a barcode, ticket number or UUID, which no other ticket can have.</summary>
    public bool HasUniqueKey => Barcode is not null || Key.TicketNumber.Length > 0 || ExportedTicket is not null;

    /// <summary>Tells apart the rows that have this <see cref="IdentityWithoutNumber"/> and no unique key.</summary>
    public int Occurrence { get; set; }

    /// <summary>The text that identifies the ticket. Rows with different barcodes are different tickets.</summary>
    public string Identity
    {
        get
        {
            if (Barcode is not null)
            {
                return $"barcode\n\n{Barcode.Value}";
            }

            if (ExportedTicket is not null && Key.TicketNumber.Length == 0)
            {
                return $"uuid\n\n{ExportedTicket.Id}";
            }

            return HasUniqueKey ? Key.Identity : AddOccurrence(IdentityWithoutNumber, Occurrence);
        }
    }

    /// <summary>The keys of the <see cref="ListValues">values</see> that the ticket keeps despite the file.</summary>
    public HashSet<string> KeptValues { get; private set; } = [];

    /// <summary>Whether a cell outside the barcode column was left out because it contains a barcode.</summary>
    public bool HasOmittedCell { get; private set; }

    /// <summary>Whether the certificate was found by its barcode or by the last import, and not by a name.</summary>
    public bool IsMatchCertain { get; set; }

    /// <summary>Whether the user has said that the row is the ticket's holder, despite another name.</summary>
    public bool IsSamePerson { get; set; }

    /// <summary>Whether only the name links the row to its ticket, which may come from another list.</summary>
    public bool MayBeNamesake { get; set; }

    /// <summary>Whether the row gives the ticket to another person, who gets a new certificate.</summary>
    public bool IsTransfer { get; set; }

    /// <summary>Whether the barcode belongs to a ticket that staff replaced as lost. It must stay invalid.</summary>
    public bool IsBarcodeLost { get; set; }

    /// <summary>Whether the barcode is the certificate's, without its leading zeros. The stored one is kept.</summary>
    public bool HasLostLeadingZeros { get; set; }

    /// <summary>Whether the import gives the certificate a barcode that it does not have yet.</summary>
    public bool SetsBarcode =>
        Barcode is not null
        && !IsBarcodeLost
        && !HasLostLeadingZeros
        && ExistingCertificate?.Barcodes?.Contains(Barcode) != true;

    public bool ReplacesBarcode => SetsBarcode && ExistingCertificate?.Barcodes is { Length: > 0 };

    /// <summary>The valid barcodes that the row lists. A transfer passes on only these.</summary>
    public BarcodeHash[] ListedBarcodes
    {
        get
        {
            if (Barcode is null || IsBarcodeLost)
            {
                return [];
            }

            return HasLostLeadingZeros ? ExistingCertificate?.Barcodes ?? [] : [Barcode];
        }
    }

    /// <summary>The number of tickets that the row asks for, or null if no quantity applies.</summary>
    public int? Quantity { get; set; }

    /// <summary>The difference between the balance of a new card and the allowance of its type.</summary>
    public int OpeningEntries { get; set; }

    public RowStatus Status { get; private set; }

    /// <summary>Whether the row stands for a ticket, valid or not.</summary>
    public bool TakesPart => Status is not (RowStatus.Skipped or RowStatus.Undecided) && Quantity is not 0;

    public bool IsValidInShop => Status is RowStatus.Valid;

    /// <summary>Whether the ticket has the row's name after the import.</summary>
    public bool TakesName => _name.Full.Length > 0 && !KeptValues.Contains(ImportedValue.NameKey);

    /// <summary>Whether the row's ticket is valid after the import.</summary>
    public bool IsImported =>
        IsValidInShop
        && Result.Outcome
            is ImportOutcome.New
                or ImportOutcome.Updated
                or ImportOutcome.Transferred
                or ImportOutcome.Unchanged;

    public ImportRow Result { get; set; }

    /// <summary>The attendee's existing certificate, or null if there is none.</summary>
    public Holder? ExistingCertificate { get; set; }

    public Guid CertificateId { get; set; }

    /// <summary>The name on the existing certificate, or an empty string.</summary>
    public string CurrentName =>
        ExistingCertificate is { } known ? TicketHolder.Read(WithoutBarcodes(known.Data), metadata: []).Name.Full : "";

    /// <summary>For a pass, an empty end stands for the period of its type, and not for "no end".</summary>
    private bool KeepsPeriod =>
        _validityEnd is null && Type is { ValidFor: not null } && Type.Id == ExistingCertificate?.Type;

    /// <summary>Returns the key under which a kept column is stored.</summary>
    public static string GetMetadataKey(ImportTable table, int column) =>
        string.Concat(table.Headers[column - 1].EnumerateRunes().Take(MaxHeaderLength));

    public static string AddOccurrence(string identity, int occurrence) =>
        occurrence == 0 ? identity : $"{identity}\n{occurrence}";

    /// <summary>Returns the identity of a nameless row with this row's booking and type.</summary>
    public string GetNamelessIdentity(string email) => $"{Booking?.Id}\n{email.ToLowerInvariant()}\n\n{Type?.Id}";

    /// <summary>Returns this row, and a copy for each further ticket of its quantity.</summary>
    public IEnumerable<PersonRow> ListTickets()
    {
        yield return this;
        for (var count = 1; count < Quantity; count++)
        {
            var copy = (PersonRow)MemberwiseClone();
            copy.KeptValues = [];
            yield return copy;
        }
    }

    /// <summary>Returns a cancelled copy of this row for a ticket that its quantity no longer covers.</summary>
    public PersonRow CancelSpare(Holder ticket, int occurrence)
    {
        var copy = (PersonRow)MemberwiseClone();
        copy.KeptValues = [];
        copy.Status = RowStatus.Cancelled;
        copy.Occurrence = occurrence;
        copy.ExistingCertificate = ticket;
        copy.CertificateId = ticket.Id;
        copy.Result = Result with { Warnings = [] };
        return copy;
    }

    /// <summary>Returns the warnings about cells that are left out or may be damaged.</summary>
    public IEnumerable<ImportProblem> ListCellWarnings()
    {
        if (_hasInvalidEmail)
        {
            yield return s_emailInvalid;
        }

        if (Key.Email.LastIndexOf('.') < Key.Email.LastIndexOf('@'))
        {
            yield return PersonRowProblems.EmailIncomplete;
        }

        var bookingCell = _table.GetCell(Result.Source, AttendeeFields.BookingReference);
        if (ImportTable.IsRounded(bookingCell) || Array.Exists(_metadata, entry => ImportTable.IsRounded(entry.Value)))
        {
            yield return s_extraNumberRounded;
        }
    }

    /// <summary>Returns the values that the row would write, each with the ticket's current value.</summary>
    public IEnumerable<ImportedValue> ListValues()
    {
        var known = ExistingCertificate;
        if (!IsValidInShop)
        {
            const string Blocked = ImportedValue.BlockedKey;
            yield return new(Blocked, AttendeeFields.Status.Label, Blocked, known?.Blocked is true ? Blocked : "");
            yield break;
        }

        var data = WithoutBarcodes(known?.Data ?? []);
        var currentName = CurrentName;
        if (_name.Full.Length > 0)
        {
            yield return new(ImportedValue.NameKey, AttendeeFields.Name.Label, _name.Full, currentName);
        }

        if (WritesCategory(keepsName: known is not null && (_name.Full.Length == 0 || _name.Full == currentName)))
        {
            var current = GetField(data, Holder.CategoryField);
            yield return new(ImportedValue.CategoryKey, AttendeeFields.Category.Label, _category, current);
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
                _ => GetField(metadata, entry.Key),
            };
            yield return new(key, GetLabel(entry.Key), entry.Value, stored);
        }

        foreach (var value in ListBookingValues().Where(value => value.InFile.Length > 0))
        {
            yield return value;
        }

        if (Type is not null)
        {
            yield return new(ImportedValue.TypeKey, AttendeeFields.Type.Label, Type.Id, known?.Type ?? "");
        }

        if (_table.Columns[AttendeeFields.ValidityStart] > 0)
        {
            var label = AttendeeFields.ValidityStart.Label;
            yield return new(ImportedValue.StartKey, label, $"{_validityStart:u}", $"{known?.ValidityStart:u}");
        }

        if (_table.Columns[AttendeeFields.ValidityEnd] > 0 && !KeepsPeriod)
        {
            var label = AttendeeFields.ValidityEnd.Label;
            yield return new(ImportedValue.EndKey, label, $"{_validityEnd:u}", $"{known?.ValidityEnd:u}");
        }
    }

    /// <summary>
    /// Builds the certificate to save. If the attendee already has one, the fields that are not in the file are kept,
    /// unless they contain a barcode. An empty cell does not clear an existing name, email address, ticket number or
    /// barcode. A ticket that is not valid in the file is only blocked. A transfer keeps nothing of the former holder.
    /// </summary>
    public CertificateBody ToCertificateBody()
    {
        var known = IsTransfer ? ExistingCertificate?.WithoutPerson() : ExistingCertificate;
        if (!IsValidInShop && known is not null)
        {
            return new()
            {
                Data = known.Data,
                Metadata = known.Metadata,
                ValidityStart = known.ValidityStart,
                ValidityEnd = known.ValidityEnd,
                Blocked = true,
            };
        }

        var data = WithoutBarcodes(known?.Data ?? []);
        var metadata = WithoutBarcodes(known?.Metadata ?? []);
        var taken = ListMetadata().Where(entry => !KeptValues.Contains(ImportedValue.GetMetadataKey(entry.Key)));
        foreach (var (key, value) in taken)
        {
            (data, metadata) = key switch
            {
                HolderKeys.Email => TicketHolder.Write(data, metadata, email: value),
                HolderKeys.Company => TicketHolder.Write(data, metadata, company: value),
                HolderKeys.LatinName => TicketHolder.Write(data, metadata, latinName: value),
                _ => (data, Holder.SetField(metadata, key, value)),
            };
        }

        // The parts follow the name. While the name stays the same, staff may have divided it differently.
        var keepsName = known is not null && (!TakesName || known.NameOrEmpty == _name.Full);
        var hasParts = TakesName && _name.Surname.Length > 0;
        if (!keepsName || (hasParts && TicketHolder.Read(data, metadata).Name.Surname.Length == 0))
        {
            (data, metadata) = TicketHolder.Write(data, metadata, _name);
        }

        if (WritesCategory(keepsName) && !KeptValues.Contains(ImportedValue.CategoryKey))
        {
            data = Holder.SetField(data, Holder.CategoryField, _category);
        }

        return new()
        {
            Data = data,
            Metadata = metadata,
            Type = KeptValues.Contains(ImportedValue.TypeKey) ? null : Type?.Id,
            Booking = MergeBooking(),
            OpeningEntries = OpeningEntries,
            Barcodes = SetsBarcode ? [_barcodeText] : null,
            ValidityStart = Takes(AttendeeFields.ValidityStart, ImportedValue.StartKey)
                ? _validityStart
                : known?.ValidityStart,
            ValidityEnd =
                Takes(AttendeeFields.ValidityEnd, ImportedValue.EndKey) && !KeepsPeriod
                    ? _validityEnd
                    : known?.ValidityEnd,
        };
    }

    private static string GetField(ImmutableArray<TextPair> fields, string key) =>
        fields.FirstOrDefault(entry => entry.Key == key)?.Value ?? "";

    private static LocalizableText GetLabel(string metadataKey) =>
        metadataKey switch
        {
            HolderKeys.Email => AttendeeFields.Email.Label,
            Holder.ReferenceField => AttendeeFields.TicketNumber.Label,
            HolderKeys.Company => AttendeeFields.Company.Label,
            HolderKeys.LatinName => AttendeeFields.LatinName.Label,
            _ => Verbatim(metadataKey),
        };

    /// <summary>A ticket that has its buyer's address as its own follows a change of that address.</summary>
    private TextPair[] ListMetadata()
    {
        var followsBuyer =
            _ownEmail.Length == 0
            && !IsTransfer
            && ExistingCertificate is { Email: not "" } known
            && known.Email == (known.Booking?.BuyerEmail ?? known.Email);
        return followsBuyer && Booking is { BuyerEmail: not "" } booking
            ? [new(HolderKeys.Email, booking.BuyerEmail), .. _metadata]
            : _metadata;
    }

    private ImportedValue[] ListBookingValues()
    {
        if (Booking is not { } given)
        {
            return [];
        }

        var current = ExistingCertificate?.Booking ?? Booking.None;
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
        if (Booking is not { } given || KeptValues.Contains(ImportedValue.BookingKey))
        {
            return null;
        }

        if (ExistingCertificate is not { Booking: var current })
        {
            return given;
        }

        var taken = given with
        {
            BuyerName = KeptValues.Contains(ImportedValue.BuyerNameKey) ? "" : given.BuyerName,
            BuyerEmail = KeptValues.Contains(ImportedValue.BuyerEmailKey) ? "" : given.BuyerEmail,
        };
        return taken == current ? null : BookingRules.Merge(_secret, current, taken);
    }

    private bool Takes(ImportField field, string key) => _table.Columns[field] > 0 && !KeptValues.Contains(key);

    /// <remarks>
    /// The category is part of the QR code. If it only repeats the ticket type, an upgrade must not change it.
    /// </remarks>
    private bool WritesCategory(bool keepsName)
    {
        var column = _table.Columns[AttendeeFields.Category];
        return column > 0 && !(keepsName && column == _table.Columns[AttendeeFields.Type]);
    }

    private string ReadText(SheetRow row, ImportField field) => ReadText(row, _table.Columns[field]);

    /// <summary>Returns a cell that will be stored, or an empty string if it contains a barcode.</summary>
    private string ReadText(SheetRow row, int column)
    {
        if (column == 0 || column == _table.Columns[AttendeeFields.Barcode])
        {
            return "";
        }

        var containsBarcode = _detector.ContainsBarcode(row[column], BarcodeCell);
        HasOmittedCell |= containsBarcode;
        return containsBarcode ? "" : row[column];
    }

    private TextPair[] ReadExtraFields(SheetRow row)
    {
        var usedColumns = _table.Columns.Where(column => !column.Key.SharesColumn).Select(column => column.Value);
        return
        [
            .. _table
                .MetadataColumns.Except(usedColumns)
                .Select(column => new TextPair(GetMetadataKey(_table, column), ReadText(row, column))),
        ];
    }

    /// <summary>Removes the clear copies of barcodes that earlier imports stored.</summary>
    private ImmutableArray<TextPair> WithoutBarcodes(ImmutableArray<TextPair> fields) =>
        fields.RemoveAll(pair => _detector.ContainsBarcode(pair.Value, BarcodeCell));

    private ImportProblem? ValidateBarcode()
    {
        if (SpreadsheetErrorRegex().IsMatch(_barcodeText))
        {
            return new(
                "barcode_invalid",
                Translatable("A spreadsheet has replaced the barcode with an error. Import the original file.")
            );
        }

        if (Barcodes.HasReservedPrefix(_barcodeText))
        {
            return new(
                "barcode_invalid",
                Translatable("A barcode must not start with AC1: or AL1:, which scanners reserve for their own codes.")
            );
        }

        if (_barcodeText.Length > 0 && Barcode is null)
        {
            return new(
                "barcode_invalid",
                Translatable(
                    "A barcode must have {min} to {max} characters. Check that the right column is chosen, and that "
                        + "no leading zeros were lost.",
                    Barcodes.MinLength,
                    Barcodes.MaxLength
                )
            );
        }

        return null;
    }

    private ImportProblem? Validate(string name, bool hasDates)
    {
        if (name.Length == 0 && Barcode is null && Booking is null)
        {
            var text =
                _table.Columns[AttendeeFields.Barcode] > 0
                    ? Translatable("The row has neither a name nor a barcode.")
                    : Translatable("The name is missing.");
            return new("name_missing", text);
        }

        if (name.Length > 0 && !TextRules.IsValidName(name))
        {
            return new("too_long", Translatable("The name is longer than {max} characters.", TextRules.MaxNameLength));
        }

        if (
            name.Contains('#', StringComparison.Ordinal)
            && name.Split(' ').Any(word => SpreadsheetErrorRegex().IsMatch(word))
        )
        {
            return new("name_missing", Translatable("A spreadsheet has replaced the name with an error."));
        }

        if (!hasDates)
        {
            return new("date_invalid", Translatable("A date is not valid. Check the order of day and month."));
        }

        return null;
    }

    /// <summary>Matches the errors that spreadsheets show, such as #NAME? for a text that begins with a sign.</summary>
    [GeneratedRegex(@"^#(N/A|[A-Z/0]+ ?[!?])$", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex SpreadsheetErrorRegex();
}
