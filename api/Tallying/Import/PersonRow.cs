using System.Text.RegularExpressions;
using Actors.Api.Importing;

namespace Actors.Api.Tallying;

/// <summary>A row of an import file, parsed as an attendee and their ticket.</summary>
internal sealed partial class PersonRow
{
    private const int NameSampleRows = 5;
    private const int MaxHeaderLength = 50;

    private static readonly ImportField s_name = new(
        "name",
        Translatable("Name or last name"),
        "attendee name, attendee last name, attendee surname, ticket full name, nom participant, nom adhérent, "
            + "full name, nom complet, nom et prénom, prénom et nom, nom prénom, prénom nom, "
            + "name des teilnehmers, name teilnehmer*in, teilnehmername, nachname, "
            + "last name, surname, family name, nom de famille, nom, name, data.name, фио, фамилия, "
            + "nom acheteur, nom payeur, invoice address name"
    )
    {
        ExportHeader = AttendanceLabels.NameHeader,
    };

    private static readonly ImportField s_firstName = new(
        "firstName",
        Translatable("First name"),
        "attendee first name, prénom participant, prénom adhérent, first name, given name, prénom, имя, "
            + "vorname, prénom acheteur, prénom payeur"
    );

    private static readonly ImportField s_email = new(
        "email",
        Translatable("Email"),
        "attendee email, ticket email, email participant, e-mail teilnehmer*in, email, metadata.email, почта"
    );

    private static readonly ImportField s_buyerEmail = new(
        "buyerEmail",
        Translatable("Buyer’s email (fallback)"),
        "buyer email, order email, email acheteur, email payeur, email"
    );

    private static readonly ImportField s_ticketNumber = new(
        "reference",
        Translatable("Ticket number"),
        "ticket #, ticket id, n° billet, attendee #, attendee id, ticketnummer, ticket reference, reference, "
            + "metadata.reference"
    );

    // Hi.Events encodes the "Public ID" in its QR codes. Columns named "QR code" come last, because some shops put the
    // URL of an image there.
    private static readonly ImportField s_barcode = new(
        "barcode",
        Translatable("Barcode"),
        "ticket secret, secret du billet, barcode #, barcode, barcode value, ticket barcode, attendee barcode, "
            + "code-barres, code barre, code à barres, n° code-barres, code-barres du billet, barcode-nr, "
            + "barcode-nummer, strichcode, secret, code secret, geheimcode, ticket code, code du billet, public id, "
            + "id public, identifiant public, öffentliche id, qr code value, qr code, code qr, qr"
    )
    {
        IsSecret = true,
    };

    private static readonly ImportField s_category = new(
        "category",
        Translatable("Category (shown on the badge)"),
        "ticket type, ticket name, type de billet, tarif, product, produit, produkt, category, catégorie"
    );

    private static readonly ImportField s_ticketType = new(
        "type",
        Translatable("Ticket type"),
        "ticket type, type de billet, ticket name, product name, tarif, product, produit, produkt"
    )
    {
        SharesColumn = true,
    };

    private static readonly ImportField s_status = new(
        "status",
        Translatable("Order status"),
        "attendee status, void status, approval status, supprimé, statut du billet, statut du participant, "
            + "order status, statut de la commande, bestellstatus, registration state, annulé, cancelled, canceled, "
            + "storniert, status, statut, état"
    )
    {
        ExportHeader = AttendanceLabels.StatusHeader,
    };

    private static readonly ImportField s_paid = new(
        "paid",
        Translatable("Paid (yes or no)"),
        "paid, payé, payée, bezahlt, payment status, statut du paiement, zahlungsstatus"
    );

    private static readonly ImportField s_blocked = new(
        "blocked",
        Translatable("Blocked (yes or no)"),
        "blocked, bloqué, bloquée, gesperrt, blockiert"
    );

    private static readonly ImportField s_validityStart = new(
        "validityStart",
        Translatable("Valid from"),
        "valid from, validity start, valable du, valable depuis, valable à partir du, début de validité",
        IsDate: true
    );

    private static readonly ImportField s_validityEnd = new(
        "validityEnd",
        Translatable("Valid until"),
        "valid until, valid to, validity end, valable jusqu’au, fin de validité",
        IsDate: true
    );

    private readonly ImportTable _table;
    private readonly BarcodeDetector _detector;
    private readonly string _barcodeText;
    private readonly string _email;
    private readonly string _reference;
    private readonly string _category;
    private readonly TextPair[] _extraFields;
    private readonly DateTimeOffset? _validityStart;
    private readonly DateTimeOffset? _validityEnd;

    public PersonRow(
        ImportTable table,
        SheetRow row,
        TimeZoneInfo zone,
        TicketTypeMatcher types,
        BarcodeDetector detector,
        CertificateSecret secret
    )
    {
        _table = table;
        _detector = detector;
        _barcodeText = table.GetCell(row, s_barcode);
        BarcodeCell = row[table.Columns[s_barcode]];
        Barcode = Barcodes.IsValid(_barcodeText) ? secret.HashBarcode(_barcodeText) : null;
        var first = ReadText(row, s_firstName);
        var last = ReadText(row, s_name);
        _reference = ReadText(row, s_ticketNumber);

        // If the name column already holds full names, do not prepend the first name column.
        var isFullName = last != first && table.Rows.Take(NameSampleRows).Prepend(row).All(HasFullName);
        var name = isFullName ? last : $"{first} {last}".Trim();
        var attendeeEmail = ReadText(row, s_email);
        _email = attendeeEmail.Length > 0 ? attendeeEmail : ReadText(row, s_buyerEmail);
        var hasDates =
            table.TryReadTime(table.GetCell(row, s_validityStart), zone, isEnd: false, out _validityStart)
            && table.TryReadTime(table.GetCell(row, s_validityEnd), zone, isEnd: true, out _validityEnd);
        _category = ReadText(row, s_category);
        var typeLabel = ReadText(row, s_ticketType);
        _extraFields = ReadExtraFields(row);
        Type = types.Match(typeLabel);
        var details = ImportRow.JoinDetails(
            _email,
            _reference,
            ImportTable.Mask(BarcodeCell),
            _category,
            typeLabel == _category ? null : typeLabel,
            (_validityStart ?? _validityEnd) is null ? null : $"{Local(_validityStart)} → {Local(_validityEnd)}"
        );
        Key = PersonKey.Create(_reference, _email, name);
        Status = ReadStatus(table, row);
        var problem = table.Validate(row, s_ticketNumber, s_barcode);
        if (problem is null && IsValidInShop)
        {
            problem = ValidateBarcode() ?? Validate(name, hasDates);
        }

        Result = new ImportRow(row, name, details, ImportOutcome.New).RejectIfProblem(problem);

        bool HasFullName(SheetRow sample)
        {
            var firstName = table.GetCell(sample, s_firstName);
            return firstName.Length == 0
                || $" {table.GetCell(sample, s_name)} ".Contains($" {firstName} ", StringComparison.OrdinalIgnoreCase);
        }

        string Local(DateTimeOffset? time) => time is { } known ? $"{zone.ToLocalTime(known):yyyy-MM-dd HH:mm}" : "…";
    }

    /// <summary>The fields that can be imported. The first one is required, unless there is a barcode.</summary>
    public static IReadOnlyList<ImportField> Fields { get; } =
    [
        s_name,
        s_firstName,
        s_email,
        s_buyerEmail,
        s_ticketNumber,
        s_barcode,
        s_ticketType,
        s_category,
        s_status,
        s_paid,
        s_blocked,
        s_validityStart,
        s_validityEnd,
    ];

    /// <summary>The row's ticket type, or null to keep the attendee's current type.</summary>
    public TicketType? Type { get; }

    public PersonKey Key { get; }

    /// <summary>The hash of the row's barcode, or null if it has no valid one.</summary>
    public BarcodeHash? Barcode { get; }

    /// <summary>The barcode with collapsed white space, as it would appear in another cell. It is a secret.</summary>
    public string BarcodeCell { get; }

    /// <summary>The text that identifies the ticket. Rows with different barcodes are different tickets.</summary>
    public string Identity => Barcode is null ? Key.Identity : $"barcode\n\n{Barcode.Value}";

    /// <summary>Whether a cell outside the barcode column was left out because it contains a barcode.</summary>
    public bool HasOmittedCell { get; private set; }

    public bool IsMatchedByBarcode { get; set; }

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

    public ShopStatus Status { get; }

    public bool IsValidInShop => Status is ShopStatus.Valid;

    /// <summary>Whether the row's ticket is valid after the import.</summary>
    public bool IsImported =>
        IsValidInShop && Result.Outcome is ImportOutcome.New or ImportOutcome.Updated or ImportOutcome.Unchanged;

    public ImportRow Result { get; set; }

    /// <summary>The attendee's existing certificate, or null if there is none.</summary>
    public Holder? ExistingCertificate { get; set; }

    public Guid CertificateId { get; set; }

    /// <summary>Returns the barcode cell of each of a table's rows.</summary>
    public static IEnumerable<string> ListBarcodeCells(ImportTable table) =>
        table.Rows.Select(row => row[table.Columns[s_barcode]]);

    /// <summary>Returns whether a table has columns that depend on the event's ticket types or time zone.</summary>
    public static bool NeedsEntryRules(ImportTable table) =>
        table.Columns.Any(column => column.Value > 0 && (column.Key.IsDate || column.Key == s_ticketType));

    /// <summary>
    /// Builds the certificate to save. If the attendee already has one, the fields that are not in the file are kept,
    /// unless they contain a barcode. An empty cell does not clear an existing name, email address, ticket number or
    /// barcode. A ticket that is on hold is only blocked.
    /// </summary>
    public CertificateBody ToCertificateBody()
    {
        if (Status is ShopStatus.OnHold && ExistingCertificate is { } held)
        {
            return new()
            {
                Data = held.Data,
                Metadata = held.Metadata,
                ValidityStart = held.ValidityStart,
                ValidityEnd = held.ValidityEnd,
                Blocked = true,
            };
        }

        var data = WithoutBarcodes(ExistingCertificate?.Data ?? []);
        var keepsName = ExistingCertificate is { } known && (Result.Name.Length == 0 || known.Name == Result.Name);
        if (!keepsName)
        {
            data = Holder.SetField(data, Attendee.NameField, Result.Name);
        }

        // The category is part of the QR code. If it only repeats the ticket type, an upgrade must not change it.
        var keepsCategory = keepsName && _table.Columns[s_category] == _table.Columns[s_ticketType];
        if (_table.Columns[s_category] > 0 && !keepsCategory)
        {
            data = Holder.SetField(data, Holder.CategoryField, _category);
        }

        TextPair[] standardFields = [new(Attendee.EmailField, _email), new(Attendee.ReferenceField, _reference)];
        var metadata = standardFields
            .Where(entry => entry.Value.Length > 0)
            .Concat(_extraFields.ExceptBy(standardFields.Select(entry => entry.Key), entry => entry.Key))
            .Aggregate(WithoutBarcodes(ExistingCertificate?.Metadata ?? []), (all, entry) =>
                Holder.SetField(all, entry.Key, entry.Value)
            );
        return new()
        {
            Data = data,
            Metadata = metadata,
            Type = Type?.Id,
            Barcodes = SetsBarcode ? [_barcodeText] : null,
            ValidityStart = _table.Columns[s_validityStart] > 0 ? _validityStart : ExistingCertificate?.ValidityStart,
            ValidityEnd = _table.Columns[s_validityEnd] > 0 ? _validityEnd : ExistingCertificate?.ValidityEnd,
        };
    }

    private static ShopStatus ReadStatus(ImportTable table, SheetRow row) =>
        ShopStatusParser.Parse(
            table.Headers.ElementAtOrDefault(table.Columns[s_status] - 1) ?? "",
            table.GetCell(row, s_status),
            table.GetCell(row, s_paid),
            table.GetCell(row, s_blocked)
        );

    private string ReadText(SheetRow row, ImportField field) => ReadText(row, _table.Columns[field]);

    /// <summary>Returns a cell that will be stored, or an empty string if it contains a barcode.</summary>
    private string ReadText(SheetRow row, int column)
    {
        if (column == _table.Columns[s_barcode])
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
                .Select(column => new TextPair(
                    string.Concat(_table.Headers[column - 1].EnumerateRunes().Take(MaxHeaderLength)),
                    ReadText(row, column)
                )),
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
        if (name.Length == 0 && Barcode is null)
        {
            var text =
                _table.Columns[s_barcode] > 0
                    ? Translatable("The row has neither a name nor a barcode.")
                    : Translatable("The name is missing.");
            return new("name_missing", text);
        }

        if (name.Length > 0 && !TextRules.IsValidName(name))
        {
            return new("too_long", Translatable("The name is longer than {max} characters.", TextRules.MaxNameLength));
        }

        if (_email.Length > 0 && !MailAddresses.IsValid(_email))
        {
            return new("email_invalid", Translatable("The email address is not valid. Correct it or leave it empty."));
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
