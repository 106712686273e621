using Actors.Api.Importing;

namespace Actors.Api.Tallying;

/// <summary>What tells people apart; a part that is not known is empty.</summary>
internal sealed record PersonKey(string Reference, string Email, string Name)
{
    /// <summary>The ticket number, or else the address with the name.</summary>
    public string Identity => Reference.Length > 0 ? Reference : $"{Email}\n{Name}";

    /// <summary>Leading zeros do not count: a spreadsheet drops them.</summary>
    public static PersonKey Of(string reference, string email, string name) =>
        new(
            reference.Length > 0 && reference.All(char.IsAsciiDigit)
                ? reference.TrimStart('0').PadLeft(1, '0')
                : reference,
            email.ToLowerInvariant(),
            NameKey.Of(name)
        );
}

/// <summary>A row of a file, read as a person with a ticket.</summary>
internal sealed class PersonRow
{
    private static readonly ImportField s_name = new(
        "name",
        "Name or last name",
        "Nom",
        "attendee name, attendee last name, attendee surname, ticket full name, nom participant, nom adhérent, "
            + "full name, nom complet, nom et prénom, prénom et nom, nom prénom, prénom nom, "
            + "last name, surname, family name, nom de famille, nom, name, data.name, фио, фамилия, nom acheteur, nom payeur, invoice address name"
    );

    private static readonly ImportField s_firstName = new(
        "firstName",
        "First name",
        "Prénom",
        "attendee first name, prénom participant, prénom adhérent, first name, given name, prénom, имя, prénom acheteur, prénom payeur"
    );

    private static readonly ImportField s_email = new(
        "email",
        "Email",
        "Courriel",
        "attendee email, ticket email, email participant, email, metadata.email, почта"
    );

    private static readonly ImportField s_buyerEmail = new(
        "buyerEmail",
        "Otherwise the buyer’s address",
        "À défaut, courriel de l’acheteur",
        "buyer email, order email, email acheteur, email payeur, email"
    );

    private static readonly ImportField s_reference = new(
        "reference",
        "Ticket number",
        "Numéro de billet",
        "ticket #, ticket id, n° billet, attendee #, attendee id, barcode #, barcode, code-barres, code barre, "
            + "ticket reference, ticket secret, secret du billet, secret, reference, metadata.reference"
    );

    private static readonly ImportField s_category = new(
        "category",
        "Category, shown on the badge",
        "Catégorie, sur le badge",
        "ticket type, ticket name, type de billet, tarif, product, produit, category, catégorie"
    );

    private static readonly ImportField s_status = new(
        "status",
        "Order status",
        "Statut de la commande",
        "attendee status, void status, approval status, supprimé, statut du billet, statut du participant, order status, statut de la commande, "
            + "annulé, cancelled, canceled, status, statut, état"
    );

    private static readonly ImportField s_start = new(
        "validityStart",
        "Valid from",
        "Valable à partir du",
        "valid from, validity start, valable du, valable depuis, valable à partir du, début de validité",
        IsDate: true
    );

    private static readonly ImportField s_end = new(
        "validityEnd",
        "Valid until",
        "Valable jusqu’au",
        "valid until, valid to, validity end, valable jusqu’au, fin de validité",
        IsDate: true
    );

    private static readonly string[] s_cancelled =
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
    private readonly DateTimeOffset? _start;
    private readonly DateTimeOffset? _end;

    public PersonRow(ImportTable table, SheetRow row, TimeZoneInfo zone)
    {
        var (first, last, reference) = (
            table.Cell(row, s_firstName),
            table.Cell(row, s_name),
            table.Cell(row, s_reference)
        );
        // some files have the first name beside the full name
        var name = last != first && table.Rows.Take(5).Prepend(row).All(HasFullName) ? last : $"{first} {last}".Trim();
        (_table, _email) = (table, table.Cell(row, s_email) is [_, ..] own ? own : table.Cell(row, s_buyerEmail));
        var hasDates =
            table.TryReadTime(table.Cell(row, s_start), zone, isEnd: false, out _start)
            && table.TryReadTime(table.Cell(row, s_end), zone, isEnd: true, out _end);
        var details = ImportRow.Join(
            _email,
            reference,
            table.Cell(row, s_category),
            (_start ?? _end) is null ? null : $"{Local(_start)} → {Local(_end)}"
        );
        Key = PersonKey.Of(reference, _email, name);
        IsCancelled = SaysCancelled(table, row);
        Result = new ImportRow(row, name, details, ImportOutcome.New).Refuse(
            table.ProblemOf(row, s_reference) ?? (IsCancelled ? null : ProblemOf(name, hasDates))
        );

        bool HasFullName(SheetRow one) =>
            table.Cell(one, s_firstName) is not ([_, ..] and var given)
            || $" {table.Cell(one, s_name)} ".Contains($" {given} ", StringComparison.OrdinalIgnoreCase);

        string Local(DateTimeOffset? time) => time is { } known ? $"{zone.LocalOf(known):yyyy-MM-dd HH:mm}" : "…";
    }

    /// <summary>The first one is required.</summary>
    public static IReadOnlyList<ImportField> Fields { get; } =
    [s_name, s_firstName, s_email, s_buyerEmail, s_reference, s_category, s_status, s_start, s_end];

    public PersonKey Key { get; }

    public bool IsCancelled { get; }

    public ImportRow Result { get; set; }

    /// <summary>The certificate that the person has already, or null.</summary>
    public Holder? Known { get; set; }

    public Guid Id { get; set; }

    /// <summary>The certificate after the import. What the file has no column for stays, and so do a known address and ticket number.</summary>
    public CertificateBody ToBody()
    {
        var row = Result.Source;
        var data =
            Known is { } known && known.Name == Result.Name
                ? known.Data
                : Holder.Set(Known?.Data ?? [], Attendee.NameField, Result.Name);
        var kept = _table
            .Keep.Except(_table.Columns.Values)
            .Select(column => new TextPair(
                string.Concat(_table.Headers[column - 1].EnumerateRunes().Take(50)),
                row[column]
            ));
        TextPair[] own =
        [
            new(Attendee.EmailField, _email),
            new(Attendee.ReferenceField, _table.Cell(row, s_reference)),
        ];
        return new()
        {
            Data =
                _table.Columns[s_category] > 0
                    ? Holder.Set(data, Holder.CategoryField, _table.Cell(row, s_category))
                    : data,
            Metadata = own.Where(entry => entry.Value.Length > 0)
                .Concat(kept.ExceptBy(own.Select(entry => entry.Key), entry => entry.Key))
                .Aggregate(Known?.Metadata ?? [], (all, entry) => Holder.Set(all, entry.Key, entry.Value)),
            ValidityStart = _table.Columns[s_start] > 0 ? _start : Known?.ValidityStart,
            ValidityEnd = _table.Columns[s_end] > 0 ? _end : Known?.ValidityEnd,
        };
    }

    /// <summary>By a word, by pretix's letter for one, or by a yes in a column that is named so.</summary>
    private static bool SaysCancelled(ImportTable table, SheetRow row)
    {
        var status = NameKey.Of(table.Cell(row, s_status));
        status = status is "YES" or "OUI" or "TRUE" or "VRAI" or "1" or "X"
            ? NameKey.Of(table.Headers[table.Columns[s_status] - 1])
            : status;
        return table.Cell(row, s_status) is "c" or "e" or "r"
            || (
                !status.Contains("PARTI", StringComparison.Ordinal)
                && s_cancelled.Any(word => status.StartsWith(word, StringComparison.Ordinal))
            );
    }

    private ImportProblem? ProblemOf(string name, bool hasDates) =>
        name.Length == 0 ? new("name_missing", "The name is missing.", "Le nom manque.")
        : !Texts.IsName(name)
            ? new("too_long", "The name has more than 200 characters.", "Le nom dépasse 200 caractères.")
        : _email.Length > 0 && !MailAddresses.IsValid(_email)
            ? new(
                "email_invalid",
                "The mail address is not valid. Correct it or leave it empty.",
                "L’adresse de courriel n’est pas valide. Corrigez-la ou laissez-la vide."
            )
        : !hasDates
            ? new(
                "date_invalid",
                "A date cannot be read. Check the order of day and month.",
                "Une date est illisible. Vérifiez l’ordre du jour et du mois."
            )
        : null;
}
