using Actors.Importing;

namespace Actors.Permits;

/// <summary>The columns of a list of permits, and how a row is read from them.</summary>
public static class PermitColumns
{
    public static readonly ImportField LastName = new(
        "lastName",
        Translatable("Last name"),
        "surname, last name, family name, nom de famille, nom, nom d’usage, nom de naissance, nom du "
            + "titulaire, titulaire, bénéficiaire, nom complet, nom et prénom, nom prénom, holder, holder name, "
            + "permit holder, licence holder, license holder, licensee, full name, name, owner, owner name, "
            + "propriétaire, applicant, demandeur, nachname, familienname"
    )
    {
        Content = FieldContent.Holder,
    };

    public static readonly ImportField Organisation = new(
        "organisation",
        Translatable("Organisation, for rows without a last name"),
        "organisation, organization, company, company name, business name, raison sociale, dénomination, "
            + "organisme, entreprise, société, association, firma"
    )
    {
        ReplacesName = true,
    };

    public static readonly ImportField FirstName = new(
        "firstName",
        Translatable("First name"),
        "first name, first names, given name, given names, forename, prénom, prénoms, prénom du titulaire, vorname"
    )
    {
        Content = FieldContent.HolderGivenName,
        CanBeEmptied = true,
    };

    public static readonly ImportField BirthDate = new(
        "birthDate",
        Translatable("Date of birth"),
        "date of birth, birth date, dob, born, born on, birthday, date de naissance, naissance, né le, né(e) "
            + "le, ddn, geburtsdatum",
        IsDate: true
    )
    {
        AllowsQualifier = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField Email = new(
        "email",
        Translatable("Email"),
        "email, email address, holder email, courriel, adresse e-mail, adresse mail, adresse électronique, mail, mél"
    )
    {
        Content = FieldContent.Email,
        CanBeEmptied = true,
    };

    public static readonly ImportField Locale = new(
        "locale",
        Translatable("Preferred language"),
        "locale, language, langue"
    )
    {
        CanBeEmptied = true,
    };

    public static readonly ImportField Starts = new(
        "starts",
        Translatable("First day of the permit"),
        "starts, start, start date, valid from, from, first day, date de début, date de début APT, début, "
            + "début de validité, date de début de validité, date d’effet, valable du, valide du, valable à partir "
            + "du, premier jour, du, gültig ab, gültig von",
        IsDate: true
    )
    {
        Content = FieldContent.FirstDay,
    };

    public static readonly ImportField Ends = new(
        "ends",
        Translatable("Last day of the permit"),
        "ends, end, end date, valid until, valid to, until, to, expires, expiry, expiry date, expiration "
            + "date, last day, date de fin, date de fin APT, fin, fin de validité, date de fin de validité, date "
            + "d’expiration, expiration, expire le, échéance, valable jusqu’au, valide jusqu’au, jusqu’au, au, "
            + "dernier jour, gültig bis",
        IsDate: true
    )
    {
        Content = FieldContent.LastDay,
        IsEnd = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField Number = new(
        "number",
        Translatable("Permit number"),
        "permit number, n° d’autorisation, n° de permis, n° APT, dossier number, n° de dossier, ds_id, "
            + "licence number, license number, n° de licence, number, permit, autorisation, dossier, "
            + "permit_number, licence_number, license_number, genehmigungsnummer, aktenzeichen"
    )
    {
        IsIdentifier = true,
        AllowsQualifier = true,
    };

    public static readonly ImportField Purpose = new(
        "purpose",
        Translatable("Purpose of the permit"),
        "purpose, permit type, objet, type d’autorisation, type de permis, type, nature, catégorie, category, motif"
    )
    {
        AllowsQualifier = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField Siret = new(
        "siret",
        Translatable("SIRET number"),
        "siret, n° siret, siret employeur, employer siret"
    )
    {
        IsIdentifier = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField Reference = new(
        "reference",
        Translatable("Internal reference"),
        "reference, ref"
    )
    {
        IsIdentifier = true,
        CanBeEmptied = true,
    };

    public static IReadOnlyList<ImportField> All { get; } =
    [LastName, FirstName, Organisation, BirthDate, Starts, Ends, Number, Purpose, Siret, Reference, Email, Locale];

    /// <remarks>An office's own number, such as AT-26-042, becomes the reference.</remarks>
    public static PermitRequest Read(ImportTable table, SheetRow row, DateOnly today)
    {
        var numberText = table.GetCell(row, Number);
        var number = PermitRequestRules.ParseNumber(numberText);

        // A person whose surname is missing must not get the name of an employer.
        var isPerson = table.GetCell(row, LastName).Length > 0 || table.GetCell(row, FirstName).Length > 0;
        var email = table.GetCell(row, Email);
        return new PermitRequest
        {
            Number = number,
            FirstName = table.GetCell(row, FirstName),
            LastName = table.GetCell(row, isPerson ? LastName : Organisation),
            BirthDate = PermitCells.ReadDate(table, row, BirthDate, today).Day,
            Email = PermitRequestRules.IsValidEmail(email) ? email : null,
            Locale = Languages.FindByTagOrName(table.GetCell(row, Locale))?.Code,
            Starts = PermitCells.ReadDate(table, row, Starts, today).Day,
            Ends = PermitCells.ReadDate(table, row, Ends, today).Day,
            Purpose = table.GetCell(row, Purpose),
            Details = DetailColumns.Read(table, row),
            Siret = table.GetCell(row, Siret),
            Reference = ImportRow.JoinDetails(number is null ? numberText : null, table.GetCell(row, Reference)),
        };
    }

    public static ImmutableArray<ImportChange> ListChanges(PermitEntry old, PermitEntry entry)
    {
        ImportChange[] values =
        [
            new(LastName.Label, old.LastName, entry.LastName),
            new(FirstName.Label, old.FirstName, entry.FirstName),
            new(BirthDate.Label, $"{old.BirthDate:O}", $"{entry.BirthDate:O}"),
            new(Email.Label, old.Email ?? "", entry.Email ?? ""),
            new(Locale.Label, old.Locale ?? "", entry.Locale ?? ""),
            new(Purpose.Label, old.Purpose ?? "", entry.Purpose ?? ""),
            new(Siret.Label, old.Siret ?? "", entry.Siret ?? ""),
            new(Reference.Label, old.Reference ?? "", entry.Reference ?? ""),
        ];
        return [.. values.Where(value => value.Old != value.New)];
    }
}
