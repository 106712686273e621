using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>
/// Suggests what the headers and values of status columns mean. The lists need not be complete: a suggestion is always
/// shown to the user, and a word that is not listed leads to a question without a suggestion.
/// </summary>
public static partial class StatusWords
{
    /// <summary>The letters that gender and number can add to a word, as in "annulées".</summary>
    private const int MaxEndingLength = 2;

    private static readonly string[] s_yes = ToKeys("yes, y, oui, ja, sí, sim, tak, да, true, vrai, wahr, 1, x");
    private static readonly string[] s_no = ToKeys("no, n, non, nein, nee, nej, nie, não, нет, false, faux, falsch");
    private static readonly string[] s_free = ToKeys("free, gratuit, offert, gratis, kostenlos, kostenfrei");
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
        "cancel, cancelled, cancellation, refunded, expire, deleted, not attending, void, declined, rejected, "
            + "withdrawn, revoked, ticket revoked, annulé, annulation, remboursé, remboursement, supprimé, refusé, "
            + "révoqué, billet révoqué, désisté, désistement, storno, storniert, stornierung, annulliert, erstattet, "
            + "zurückerstattet, abgelaufen, gelöscht, abgelehnt, abgemeldet, abgesagt, cancelad, cancellat, annullat"
    );

    private static readonly string[] s_onHoldPrefixes = ToKeys(
        "unpaid, not paid, pending, awaiting, overdue, approval pending, payment pending, blocked, waitlist, "
            + "waiting list, impayé, non payé, en attente, paiement en attente, liste d’attente, bloqué, "
            + "unbezahlt, nicht bezahlt, ausstehend, zahlung ausstehend, überfällig, warteliste, gesperrt, blockiert"
    );

    private static readonly string[] s_partialWords = ToKeys("partial, partie, teilweise");
    private static readonly string[] s_statusHeaders = ToKeys("status, statut, статус");

    /// <summary>These are statuses in a status column, but have other meanings elsewhere.</summary>
    private static readonly string[] s_ambiguousWords = ToKeys("void, checked in, inside, left, expected");

    /// <summary>Returns whether a header announces a status, as "Order status" and "Cancelled on" do.</summary>
    public static bool IsStatusHeader(string header) => MentionsStatus(header) || ReadHeader(header) > RowStatus.Valid;

    public static bool MentionsStatus(string header) =>
        GetWords(header)
            .Exists(word => word.EndsWith("STATUS", StringComparison.Ordinal) || s_statusHeaders.Contains(word));

    /// <summary>Returns whether a text is a status wherever it stands.</summary>
    public static bool IsEvidence(string text) =>
        !text.Contains('@', StringComparison.Ordinal)
        && ReadValue(text) is not null
        && !s_ambiguousWords.Contains(NameKey.From(text));

    public static bool IsNo(string value) => s_no.Contains(NameKey.From(value));

    public static bool IsYesOrNo(string value) => IsNo(value) || s_yes.Contains(NameKey.From(value));

    /// <summary>Returns whether a word stands for a price of 0.</summary>
    public static bool IsFree(string value) => s_free.Contains(NameKey.From(value));

    /// <summary>Returns the status that a word of a header names, or null.</summary>
    public static RowStatus? ReadHeader(string header) => GetWords(header).Append(header).Select(ReadValue).Max();

    /// <summary>Returns the likely meaning of a value under a header, or null if it is not known.</summary>
    public static RowStatus? Suggest(string header, string value)
    {
        if ((ReadValue(value) ?? ExportedStatuses.Read(value)) is { } status)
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

        if (BeginsWithAny(value, key, s_cancelledPrefixes))
        {
            if (!Array.Exists(s_partialWords, word => key.Contains(word, StringComparison.Ordinal)))
            {
                return RowStatus.Cancelled;
            }

            // A partial refund leaves the ticket valid, but "Cancelled (partial refund)" may not.
            return GetWords(value).Count <= 2 ? RowStatus.Valid : null;
        }

        return BeginsWithAny(value, key, s_onHoldPrefixes) ? RowStatus.OnHold : null;
    }

    private static RowStatus? ReadPretixLetter(string value) =>
        value switch
        {
            "p" => RowStatus.Valid,
            "n" => RowStatus.OnHold,
            "c" or "e" or "r" => RowStatus.Cancelled,
            _ => null,
        };

    internal static List<string> GetWords(string text) =>
        [.. WordRegex().Matches(text).Select(word => NameKey.From(word.Value))];

    internal static string[] ToKeys(string words) => Array.ConvertAll(words.Split(','), NameKey.From);

    /// <summary>Matches whole words, so that Stornoway and Cancellara are not cancellations.</summary>
    private static bool BeginsWithAny(string value, string key, string[] prefixes)
    {
        return Array.Exists(prefixes, prefix => key.StartsWith(prefix, StringComparison.Ordinal) && EndsWord(prefix));

        bool EndsWord(string prefix)
        {
            var end = GetWords(value)
                .Aggregate(0, (length, word) => length < prefix.Length ? length + word.Length : length);
            return end - prefix.Length <= MaxEndingLength;
        }
    }

    [GeneratedRegex(@"\p{L}\p{Lu}*[\p{Ll}\p{Lo}\p{M}]*", RegexOptions.NonBacktracking)]
    private static partial Regex WordRegex();
}
