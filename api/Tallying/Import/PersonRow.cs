using Actors.Api.Importing;

namespace Actors.Api.Tallying;

/// <summary>A row of an import file, parsed as an attendee and their ticket.</summary>
internal sealed class PersonRow
{
    private const int NameSampleRows = 5;
    private const int MaxHeaderLength = 50;

    private static readonly ImportField s_name = new(
        "name",
        Translatable("Name or last name"),
        "attendee name, attendee last name, attendee surname, ticket full name, nom participant, nom adhérent, "
            + "full name, nom complet, nom et prénom, prénom et nom, nom prénom, prénom nom, "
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
            + "prénom acheteur, prénom payeur"
    );

    private static readonly ImportField s_email = new(
        "email",
        Translatable("Email"),
        "attendee email, ticket email, email participant, email, metadata.email, почта"
    );

    private static readonly ImportField s_buyerEmail = new(
        "buyerEmail",
        Translatable("Buyer’s email (fallback)"),
        "buyer email, order email, email acheteur, email payeur, email"
    );

    private static readonly ImportField s_ticketNumber = new(
        "reference",
        Translatable("Ticket number"),
        "ticket #, ticket id, n° billet, attendee #, attendee id, barcode #, barcode, code-barres, code barre, "
            + "ticket reference, ticket secret, secret du billet, secret, reference, metadata.reference"
    );

    private static readonly ImportField s_category = new(
        "category",
        Translatable("Category (shown on the badge)"),
        "ticket type, ticket name, type de billet, tarif, product, produit, category, catégorie"
    );

    private static readonly ImportField s_ticketType = new(
        "type",
        Translatable("Ticket type"),
        "ticket type, type de billet, ticket name, product name, tarif, product, produit"
    )
    {
        SharesColumn = true,
    };

    private static readonly ImportField s_status = new(
        "status",
        Translatable("Order status"),
        "attendee status, void status, approval status, supprimé, statut du billet, statut du participant, "
            + "order status, statut de la commande, annulé, cancelled, canceled, status, statut, état"
    )
    {
        ExportHeader = AttendanceLabels.StatusHeader,
    };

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

    private static readonly string[] s_cancelledStatusPrefixes =
    [
        "CANCELED",
        "CANCELLED",
        "REFUNDED",
        "EXPIRE",
        "DELETED",
        "NOTATTENDING",
        "VOID",
        "DECLINED",
        "ANNULE",
        "REMBOURSE",
        "SUPPRIME",
        "REFUSE",
    ];

    private readonly ImportTable _table;
    private readonly string _email;
    private readonly DateTimeOffset? _validityStart;
    private readonly DateTimeOffset? _validityEnd;

    public PersonRow(ImportTable table, SheetRow row, TimeZoneInfo zone, TicketTypeMatcher types)
    {
        _table = table;
        var first = table.GetCell(row, s_firstName);
        var last = table.GetCell(row, s_name);
        var reference = table.GetCell(row, s_ticketNumber);

        // If the name column already holds full names, do not prepend the first name column.
        var isFullName = last != first && table.Rows.Take(NameSampleRows).Prepend(row).All(HasFullName);
        var name = isFullName ? last : $"{first} {last}".Trim();
        var attendeeEmail = table.GetCell(row, s_email);
        _email = attendeeEmail.Length > 0 ? attendeeEmail : table.GetCell(row, s_buyerEmail);
        var hasDates =
            table.TryReadTime(table.GetCell(row, s_validityStart), zone, isEnd: false, out _validityStart)
            && table.TryReadTime(table.GetCell(row, s_validityEnd), zone, isEnd: true, out _validityEnd);
        var category = table.GetCell(row, s_category);
        var typeLabel = table.GetCell(row, s_ticketType);
        Type = types.Match(typeLabel);
        var details = ImportRow.JoinDetails(
            _email,
            reference,
            category,
            typeLabel == category ? null : typeLabel,
            (_validityStart ?? _validityEnd) is null ? null : $"{Local(_validityStart)} → {Local(_validityEnd)}"
        );
        Key = PersonKey.Create(reference, _email, name);
        IsCancelled = HasCancelledStatus(table, row);
        var problem = table.Validate(row, s_ticketNumber);
        if (problem is null && !IsCancelled)
        {
            problem = Validate(name, hasDates);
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

    /// <summary>The fields that can be imported. The first one is required.</summary>
    public static IReadOnlyList<ImportField> Fields { get; } =
    [
        s_name,
        s_firstName,
        s_email,
        s_buyerEmail,
        s_ticketNumber,
        s_ticketType,
        s_category,
        s_status,
        s_validityStart,
        s_validityEnd,
    ];

    /// <summary>The row's ticket type, or null to keep the attendee's current type.</summary>
    public TicketType? Type { get; }

    public PersonKey Key { get; }

    public bool IsCancelled { get; }

    public ImportRow Result { get; set; }

    /// <summary>The attendee's existing certificate, or null if there is none.</summary>
    public Holder? ExistingCertificate { get; set; }

    public Guid CertificateId { get; set; }

    /// <summary>Returns whether a table has columns that depend on the event's ticket types or time zone.</summary>
    public static bool NeedsEntryRules(ImportTable table) =>
        table.Columns.Any(column => column.Value > 0 && (column.Key.IsDate || column.Key == s_ticketType));

    /// <summary>
    /// Builds the certificate to save. If the attendee already has one, the fields that are not in the file are kept.
    /// An empty cell does not clear an existing email address or ticket number.
    /// </summary>
    public CertificateBody ToCertificateBody()
    {
        var row = Result.Source;
        var data = ExistingCertificate?.Data ?? [];
        var keepsName = ExistingCertificate?.Name == Result.Name;
        if (!keepsName)
        {
            data = Holder.SetField(data, Attendee.NameField, Result.Name);
        }

        // The category is part of the QR code. If it only repeats the ticket type, an upgrade must not change it.
        var keepsCategory = keepsName && _table.Columns[s_category] == _table.Columns[s_ticketType];
        if (_table.Columns[s_category] > 0 && !keepsCategory)
        {
            data = Holder.SetField(data, Holder.CategoryField, _table.GetCell(row, s_category));
        }

        var usedColumns = _table.Columns.Where(column => !column.Key.SharesColumn).Select(column => column.Value);
        var extraFields = _table
            .MetadataColumns.Except(usedColumns)
            .Select(column => new TextPair(
                string.Concat(_table.Headers[column - 1].EnumerateRunes().Take(MaxHeaderLength)),
                row[column]
            ));
        TextPair[] standardFields =
        [
            new(Attendee.EmailField, _email),
            new(Attendee.ReferenceField, _table.GetCell(row, s_ticketNumber)),
        ];
        var metadata = standardFields
            .Where(entry => entry.Value.Length > 0)
            .Concat(extraFields.ExceptBy(standardFields.Select(entry => entry.Key), entry => entry.Key))
            .Aggregate(ExistingCertificate?.Metadata ?? [], (all, entry) =>
                Holder.SetField(all, entry.Key, entry.Value)
            );
        return new()
        {
            Data = data,
            Metadata = metadata,
            Type = Type?.Id,
            ValidityStart = _table.Columns[s_validityStart] > 0 ? _validityStart : ExistingCertificate?.ValidityStart,
            ValidityEnd = _table.Columns[s_validityEnd] > 0 ? _validityEnd : ExistingCertificate?.ValidityEnd,
        };
    }

    /// <summary>Returns whether the row's status column marks the ticket as cancelled.</summary>
    private static bool HasCancelledStatus(ImportTable table, SheetRow row)
    {
        var cell = table.GetCell(row, s_status);

        // The pretix ticket shop exports the statuses cancelled, expired and refunded as single letters.
        if (cell is "c" or "e" or "r")
        {
            return true;
        }

        var status = NameKey.From(cell);
        if (status is "YES" or "OUI" or "TRUE" or "VRAI" or "1" or "X")
        {
            // For a yes/no column, use its header as the status: "Yes" under "Cancelled" means cancelled.
            status = NameKey.From(table.Headers[table.Columns[s_status] - 1]);
        }

        // A partial refund or cancellation leaves the ticket valid.
        return !status.Contains("PARTI", StringComparison.Ordinal)
            && s_cancelledStatusPrefixes.Any(word => status.StartsWith(word, StringComparison.Ordinal));
    }

    private ImportProblem? Validate(string name, bool hasDates)
    {
        if (name.Length == 0)
        {
            return new("name_missing", Translatable("The name is missing."));
        }

        if (!TextRules.IsValidName(name))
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
}
