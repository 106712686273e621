using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>The fields of an attendee import, and the headers by which their columns are recognised.</summary>
public static class AttendeeFields
{
    private const int MaxHeaderLength = 50;

    /// <summary>The full name. Beside a column for one part of the name, it can also hold the other part.</summary>
    public static readonly ImportField Name = new(
        "name",
        Translatable("Full name"),
        "attendee name, ticket full name, nom participant, nom adhérent, "
            + "full name, nom complet, nom et prénom, prénom et nom, nom prénom, prénom nom, "
            + "name des teilnehmers, name teilnehmer*in, teilnehmername, nombre completo, nombre y apellidos, "
            + "surname given name, surname first name, surname forename, last name first name, last first, "
            + "family name given name, name vorname, nachname vorname, apellidos nombre, apellidos y nombre, "
            + "cognome nome, cognome e nome, achternaam voornaam, nazwisko imię, фамилия имя, "
            + "nome completo, nome e cognome, imię i nazwisko, фио, 氏名, 姓名, "
            + "nom, name, nombre, nome, naam, navn, namn, nimi, név, data.name"
    )
    {
        ExportHeader = AttendanceHeaders.Name,
        Content = FieldContent.Name,
        CanBeEmptied = true,
    };

    public static readonly ImportField GivenName = new(
        "firstName",
        Translatable("First name"),
        "attendee first name, attendee name: given name, prénom participant, prénom adhérent, first name, given name, "
            + "forename, first, prénom, vorname, voornaam, primeiro nome, nombre de pila, imię, jméno, fornavn, "
            + "förnamn, etunimi, keresztnév, prenume, имя, 名, metadata.given_name"
    )
    {
        Content = FieldContent.GivenName,
        CanBeEmptied = true,
    };

    public static readonly ImportField Surname = new(
        "lastName",
        Translatable("Last name"),
        "attendee last name, attendee surname, attendee name: family name, last name, surname, family name, last, "
            + "nom de famille, nachname, familienname, zuname, achternaam, apellidos, apellido, cognome, sobrenome, "
            + "apelido, nazwisko, příjmení, efternavn, etternavn, efternamn, sukunimi, vezetéknév, nume, soyad, "
            + "фамилия, прізвище, 姓, primer apellido, apellido paterno, apellido 1"
    )
    {
        Content = FieldContent.Surname,
        CanBeEmptied = true,
    };

    public static readonly ImportField LatinName = new(
        "latinName",
        Translatable("Name in Latin letters"),
        "latin name, latin spelling, romanised name, romanized name, name in english, nom latin, romaji, pinyin"
    )
    {
        CanBeEmptied = true,
    };

    public static readonly ImportField Company = new(
        "company",
        Translatable("Company"),
        "attendee company, company, company name, organisation, organization, affiliation, institution, employer, "
            + "entreprise, société, organisme, firma, unternehmen, empresa, azienda, bedrijf, организация, компания"
    )
    {
        CanBeEmptied = true,
    };

    public static readonly ImportField Email = new(
        "email",
        Translatable("Email"),
        "attendee email, ticket email, email participant, e-mail teilnehmer*in, email, e-mail-adresse, e-mailadres, "
            + "correo electrónico, correo, e-post, sähköposti, metadata.email, почта, электронная почта"
    )
    {
        Content = FieldContent.Email,
        CanBeEmptied = true,
    };

    public static readonly ImportField BuyerEmail = new(
        "buyerEmail",
        Translatable("Buyer’s email"),
        "buyer email, order email, email acheteur, email payeur, purchaser email, booker email, booking email, "
            + "customer email, billing email, email commande, commande email, acheteur email, e-mail käufer, "
            + "e-mail des käufers, e-mail käufer*in, käufer e-mail, e-mail-adresse des käufers, e-mail besteller, "
            + "e-mail des bestellers, besteller e-mail, email comprador, email del comprador, correo del comprador, "
            + "email acquirente, e-mail koper, email, e-mail-adresse"
    )
    {
        Content = FieldContent.OtherEmail,
        ReplacesName = true,
        CanBeEmptied = true,
    };

    /// <summary>The full name or, beside <see cref="BuyerGivenName"/>, the surname.</summary>
    public static readonly ImportField BuyerName = new(
        "buyerName",
        Translatable("Buyer’s name"),
        "buyer name, buyer full name, order name, purchaser name, booker name, customer name, billing name, "
            + "invoice address name, buyer last name, buyer surname, order last name, purchaser last name, "
            + "customer last name, billing last name, nom acheteur, nom de famille acheteur, acheteur nom, nom payeur, "
            + "nom commande, commande nom, nom adresse facturation, name des käufers, name käufer, name käufer*in, "
            + "käufername, nachname des käufers, nachname käufer, käufer nachname, name des bestellers, "
            + "name besteller, bestellername, nachname besteller, besteller nachname, rechnungsadresse name, "
            + "name rechnungsadresse, nombre del comprador, nome acquirente, naam koper, buyer, purchaser, booked by, "
            + "ordered by, acheteur, payeur, käufer, käufer*in, besteller, besteller*in, comprador, acquirente"
    )
    {
        ReplacesName = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField BuyerGivenName = new(
        "buyerFirstName",
        Translatable("Buyer’s first name"),
        "buyer first name, order first name, purchaser first name, customer first name, billing first name, "
            + "prénom acheteur, acheteur prénom, prénom payeur, prénom commande, commande prénom, vorname des käufers, "
            + "vorname käufer, käufer vorname, vorname besteller, besteller vorname"
    )
    {
        CanBeEmptied = true,
    };

    // "Order" and "Booking" alone are left out, because they also head a sort order, a meal, or yes and no.
    public static readonly ImportField BookingReference = new(
        "bookingReference",
        Translatable("Booking reference"),
        "booking reference, booking ref, booking #, booking code, booking id, order code, order reference, order ref, "
            + "order #, order public id, order id, reservation #, reservation code, référence commande, réf commande, "
            + "n° commande, commande n°, code commande, id commande, identifiant commande, n° réservation, "
            + "code réservation, bestellnummer, bestellnr, bestellcode, bestell-id, buchungsnummer, buchungsnr, "
            + "buchungscode, auftragsnummer, reservierungsnummer, número de pedido, código de pedido, numero ordine, "
            + "bestelnummer, ordernummer, commande, bestellung"
    )
    {
        ReplacesName = true,
        SharesColumn = true,
        IsFromShop = true,
        IsIdentifier = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField TicketNumber = new(
        "reference",
        Translatable("Ticket number"),
        "ticket #, ticket id, n° billet, attendee #, attendee id, ticketnummer, ticket reference, reference, "
            + "metadata.reference"
    )
    {
        IsIdentifier = true,
        CanBeEmptied = true,
    };

    // Hi.Events encodes the "Public ID" in its QR codes. Columns named "QR code" come last, because some shops put the
    // URL of an image there.
    public static readonly ImportField Barcode = new(
        "barcode",
        Translatable("Barcode"),
        "ticket secret, secret du billet, barcode #, barcode, barcode value, ticket barcode, attendee barcode, "
            + "code-barres, code barre, code à barres, n° code-barres, code-barres du billet, barcode-nr, "
            + "barcode-nummer, strichcode, secret, code secret, geheimcode, ticket code, code du billet, public id, "
            + "id public, identifiant public, öffentliche id, qr code value, qr code, code qr, qr"
    )
    {
        IsSecret = true,
        IsFromShop = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField Type = new(
        "type",
        Translatable("Ticket type"),
        "ticket type, type de billet, ticket name, product name, tarif, product, produit, produkt, ticketart, "
            + "tickettyp, tipo de entrada, tipo di biglietto, category, catégorie, kategorie, categoría, категория, "
            + "formule, forfait, type de carte, type d’abonnement, pass type, membership type"
    )
    {
        SharesColumn = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField Category = new(
        "category",
        Translatable("Category (part of the QR code)"),
        "ticket type, ticket name, type de billet, tarif, product, produit, produkt, category, catégorie"
    )
    {
        CanBeEmptied = true,
    };

    /// <summary>A column that is certainly a status. Further ones are found by their headers and values.</summary>
    public static readonly ImportField Status = new(
        "status",
        Translatable("Status"),
        "attendee status, statut du billet, statut du participant, order status, statut de la commande, "
            + "registration state, status, statut, état, estado, stato"
    )
    {
        ExportHeader = AttendanceHeaders.Status,
        IsStatus = true,
    };

    public static readonly ImportField ValidityStart = new(
        "validityStart",
        Translatable("Valid from"),
        "valid from, validity start, valable du, valable depuis, valable à partir du, début de validité",
        IsDate: true
    )
    {
        CanBeEmptied = true,
    };

    public static readonly ImportField ValidityEnd = new(
        "validityEnd",
        Translatable("Valid until"),
        "valid until, valid to, validity end, valable jusqu’au, fin de validité",
        IsDate: true
    )
    {
        ExportHeader = Translatable("Last day"),
        HeaderRules = [LastDayHeaders.Contains],
        IsEnd = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField Quantity = new(
        "quantity",
        Translatable("Number of tickets"),
        "quantity, qty, ticket quantity, number of tickets, number of seats, number of places, number of people, "
            + "party size, quantité, qté, nombre de billets, nombre de places, nombre de personnes, nb de billets, "
            + "nb de places, nb de personnes, nbre de places, anzahl, anzahl tickets, anzahl karten, anzahl plätze, "
            + "anzahl personen, menge, cantidad, quantità, aantal, ilość, seats, places"
    )
    {
        IsCount = true,
        SharesColumn = true,
    };

    // "Balance" and "Solde" alone are left out, because they usually hold money.
    public static readonly ImportField EntriesLeft = new(
        "entriesLeft",
        Translatable("Entries left"),
        "entries left, entries remaining, remaining entries, sessions left, sessions remaining, remaining sessions, "
            + "visits left, visits remaining, remaining visits, classes left, classes remaining, swims left, "
            + "séances restantes, entrées restantes, cours restants, passages restants, solde de séances, "
            + "solde d’entrées, verbleibende eintritte, restliche eintritte, resteintritte"
    )
    {
        IsCount = true,
    };

    public static readonly ImportField Session = new(
        "session",
        Translatable("Session"),
        "session id, session, séance, session date, date de la séance, visit date, date de visite, event date, "
            + "date and time, date et heure, termin, date, datum, day, jour, time slot, slot, créneau",
        IsDate: true
    );

    public static readonly ImportField SessionTime = new(
        "sessionTime",
        Translatable("Time of the session"),
        "session time, start time, heure de début, time slot, slot, créneau, time, heure, horaire, uhrzeit"
    );

    /// <summary>All fields, in the order in which they take columns. A row needs a name, barcode or booking.</summary>
    public static IReadOnlyList<ImportField> All { get; } =
    [
        Name,
        GivenName,
        Surname,
        LatinName,
        Company,
        Email,
        BookingReference,
        BuyerName,
        BuyerGivenName,
        BuyerEmail,
        TicketNumber,
        Barcode,
        Type,
        Category,
        Status,
        ValidityStart,
        ValidityEnd,
        Quantity,
        EntriesLeft,
    ];

    /// <summary>The fields of an event that has sessions. In others, a column "Date" means something else.</summary>
    public static IReadOnlyList<ImportField> WithSessions { get; } = [.. All, Session, SessionTime];

    /// <summary>Returns the key under which a kept column is stored.</summary>
    public static string GetMetadataKey(ImportTable table, int column) =>
        string.Concat(table.Headers[column - 1].EnumerateRunes().Take(MaxHeaderLength));
}
