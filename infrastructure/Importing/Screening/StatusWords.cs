using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>
/// Suggests what the headers and values of status columns mean. The lists need not be complete: a suggestion is always
/// shown to the user, and a word that is not listed leads to a question without a suggestion.
/// </summary>
public static partial class StatusWords
{
    private static readonly string[] s_yes = ToKeys("yes, y, oui, ja, sí, sim, tak, да, true, vrai, wahr, 1, x");
    private static readonly string[] s_no = ToKeys("no, n, non, nein, nee, nej, nie, não, нет, false, faux, falsch");
    private static readonly string[] s_negations = ToKeys("not, no, non, pas, sans, nicht, kein, keine, ohne");

    private static readonly string[] s_nothing = ToKeys(
        "0, 0.00, -, [], none, null, not blocked, unblocked, aucun, non bloqué, non bloquée, nicht gesperrt"
    );

    private static readonly string[] s_validWords = ToKeys(
        "paid, valid, active, attending, checked in, complete, completed, confirmed, approved, accepted, registered, "
            + "inside, left, expected, pending (confirmed), "
            + "payé, payée, validé, validée, confirmé, confirmée, accepté, inscrit, en attente (confirmé), "
            + "bezahlt, gültig, bestätigt, angemeldet, ausstehend (bestätigt)"
    );

    private static readonly string[] s_cancelledPrefixes = ToKeys(
        "cancel, refunded, expire, deleted, not attending, void, declined, rejected, withdrawn, revoked, "
            + "ticket revoked, annul, remboursé, supprimé, refusé, révoqué, billet révoqué, "
            + "storn, erstattet, zurückerstattet, abgelaufen, gelöscht, abgelehnt, abgemeldet"
    );

    private static readonly string[] s_onHoldPrefixes = ToKeys(
        "unpaid, not paid, pending, awaiting, overdue, approval pending, payment pending, blocked, waitlist, "
            + "waiting list, impayé, non payé, en attente, paiement en attente, liste d’attente, bloqué, "
            + "unbezahlt, nicht bezahlt, ausstehend, zahlung ausstehend, überfällig, warteliste, gesperrt, blockiert"
    );

    private static readonly string[] s_partialWords = ToKeys("partial, partie, teilweise");
    private static readonly string[] s_statusHeaders = ToKeys("status, statut, статус");

    private static readonly string[] s_placeHeaders = ToKeys(
        "city, town, hometown, village, municipality, locality, location, suburb, borough, district, county, region, "
            + "province, country, residence, birthplace, ville, commune, localité, lieu, domicile, quartier, canton, "
            + "pays, stadt, ort, wohnort, standort, geburtsort, gemeinde, bundesland, land, ciudad, localidad, "
            + "municipio, población, provincia, país, città, comune, località, cidade, plaats, woonplaats, gemeente, "
            + "stad, kommune, kommun, poststed, kaupunki, paikkakunta, miasto, miejscowość, město, obec, város, город"
    );

    private static readonly string[] s_descriptiveHeaders = ToKeys(
        "name, nom, prénom, vorname, имя, отчество, title, titre, titel, civilité, anrede, gender, sexe, job, "
            + "fonction, language, langue, locale, currency, devise, diet, "
            + "dietary, meal, repas, size, taille, seat, place, workshop, atelier, quantity, quantité, total, price, "
            + "prix, preis, amount, montant, checked, attention, created, updated, problem, problème, "
            + "apellido, tussenvoegsel, company, organisation, organization, entreprise, société, firma, type, "
            + "category, catégorie, kategorie, department, département, abteilung, school, école, schule, university, "
            + "université, team, équipe, club, verein, profession, occupation, beruf, nationality, nationalité"
    );

    /// <summary>Words that do not change what a descriptive header is about, as in "Dietary needs".</summary>
    private static readonly string[] s_qualifiers = ToKeys(
        "of, de, du, d, des, la, l, attendee, participant, adhérent, member, buyer, acheteur, payeur, invoice, "
            + "address, order, commande, ticket, billet, product, event, first, last, middle, given, family, full, "
            + "famille, primer, segundo, paterno, materno, needs, requirements, preference, preferred, choice, choix, "
            + "t, shirt, in, out, automatically, requires, special, date, code, home, your, votre, or, ou, di, "
            + "birth, naissance, origin, origine, residencia, residenza, billing, facturation, postal, plz"
    );

    /// <summary>Words in the headers of yes/no columns that are about the day of the event.</summary>
    private static readonly string[] s_doorHeaders = ToKeys("checked, attention, problem, problème");

    /// <summary>Returns whether a header announces a status, as "Order status", "Paid" and "Cancelled on" do.</summary>
    public static bool IsStatusHeader(string header)
    {
        var words = GetWords(header);
        return words.Exists(word => word.EndsWith("STATUS", StringComparison.Ordinal))
            || words.Intersect(s_statusHeaders).Any()
            || ReadHeader(header) is not null;
    }

    /// <summary>Returns whether a header describes the attendee or the order, as "Country" and "Price" do.</summary>
    public static bool IsDescriptiveHeader(string header) => GetWords(header).Exists(IsDescriptiveWord);

    /// <summary>Returns whether a header announces places, which can be named Stornoway or Void.</summary>
    public static bool IsPlaceHeader(string header) =>
        IsOnlyDescriptiveHeader(header) && GetWords(header).Intersect(s_placeHeaders).Any();

    /// <summary>Returns whether a header has only familiar words, unlike "Workshop outcome".</summary>
    public static bool IsOnlyDescriptiveHeader(string header) =>
        IsDescriptiveHeader(header) && GetWords(header).Except(s_qualifiers).All(IsDescriptiveWord);

    /// <summary>Returns whether a column holds only yes and no, and has a "no" that may refuse a ticket.</summary>
    public static bool MayRefuseByNo(string header, IReadOnlyList<string> values) =>
        values.Select(NameKey.From).All(key => s_yes.Contains(key) || s_no.Contains(key))
        && values.Select(NameKey.From).Intersect(s_no).Any()
        && !GetWords(header).Intersect(s_doorHeaders).Any();

    /// <summary>Returns the likely meaning of a value under a header, or null if it is not known.</summary>
    public static RowStatus? Suggest(string header, string value)
    {
        if (ReadValue(value) is { } status)
        {
            return status;
        }

        // In a yes/no column, the header says what "yes" means. "Not confirmed" must not be read as "confirmed".
        var key = NameKey.From(value);
        var meaningOfYes = GetWords(header).Intersect(s_negations).Any() ? ReadValue(header) : ReadHeader(header);
        if (meaningOfYes is null)
        {
            return ReadPretixLetter(value);
        }

        if (s_yes.Contains(key))
        {
            return meaningOfYes;
        }

        if (meaningOfYes is RowStatus.Valid)
        {
            // Zero is not a "no", because a column named "Paid" can hold the price of a free ticket.
            return s_no.Contains(key) ? RowStatus.OnHold : null;
        }

        if (key.Length == 0 || s_no.Contains(key) || s_nothing.Contains(key))
        {
            return RowStatus.Valid;
        }

        // Under "Blocked", pretix lists reasons, such as "api:fraud".
        return meaningOfYes is RowStatus.OnHold ? RowStatus.OnHold : null;
    }

    /// <summary>Returns the meaning of a value that needs no header to be understood, or null.</summary>
    public static RowStatus? ReadValue(string value)
    {
        // The words of the French export count only as written, because "Sortie" also heads a column about an outing.
        var key = NameKey.From(value);
        if (s_validWords.Contains(key) || value is "Attendu(e)" or "À l’intérieur" or "Sorti(e)")
        {
            return RowStatus.Valid;
        }

        if (StartsWithAny(key, s_cancelledPrefixes))
        {
            if (!Array.Exists(s_partialWords, word => key.Contains(word, StringComparison.Ordinal)))
            {
                return RowStatus.Cancelled;
            }

            // A partial refund leaves the ticket valid, but "Cancelled (partial refund)" may not.
            return GetWords(value).Count <= 2 ? RowStatus.Valid : null;
        }

        return StartsWithAny(key, s_onHoldPrefixes) ? RowStatus.OnHold : null;
    }

    private static bool IsDescriptiveWord(string word) =>
        s_descriptiveHeaders.Contains(word) || s_placeHeaders.Contains(word);

    private static RowStatus? ReadHeader(string header)
    {
        var status = GetWords(header).Append(header).Select(ReadValue).Max();
        return status is RowStatus.Valid && IsDescriptiveHeader(header) ? null : status;
    }

    private static RowStatus? ReadPretixLetter(string value) =>
        value switch
        {
            "p" => RowStatus.Valid,
            "n" => RowStatus.OnHold,
            "c" or "e" or "r" => RowStatus.Cancelled,
            _ => null,
        };

    private static List<string> GetWords(string text) =>
        [.. WordRegex().Matches(text).Select(word => NameKey.From(word.Value))];

    private static bool StartsWithAny(string key, string[] prefixes) =>
        Array.Exists(prefixes, prefix => key.StartsWith(prefix, StringComparison.Ordinal));

    private static string[] ToKeys(string words) => Array.ConvertAll(words.Split(','), NameKey.From);

    [GeneratedRegex(@"[\p{L}\p{M}]+", RegexOptions.NonBacktracking)]
    private static partial Regex WordRegex();
}
