namespace Actors.Api.Tallying;

/// <summary>Interprets the status columns of ticket shops' exports in English, French and German.</summary>
internal static class ShopStatusParser
{
    private static readonly string[] s_yes = ToKeys("yes, y, oui, ja, true, vrai, wahr, 1, x");

    // Zero is not listed, because a column named "Paid" can hold the price of a free ticket.
    private static readonly string[] s_no = ToKeys("no, n, non, nein, false, faux, falsch");

    private static readonly string[] s_notBlocked = ToKeys(
        "0, -, [], none, null, not blocked, unblocked, aucun, non bloqué, non bloquée, nicht gesperrt, nicht blockiert"
    );

    private static readonly string[] s_cancelledPrefixes = ToKeys(
        "canceled, cancelled, refunded, expire, deleted, not attending, void, declined, rejected, withdrawn, "
            + "annulé, remboursé, supprimé, refusé, "
            + "storniert, erstattet, zurückerstattet, abgelaufen, gelöscht, abgelehnt"
    );

    private static readonly string[] s_onHoldPrefixes = ToKeys(
        "unpaid, not paid, pending, awaiting, overdue, approval pending, payment pending, blocked, "
            + "impayé, non payé, en attente, paiement en attente, bloqué, "
            + "unbezahlt, nicht bezahlt, ausstehend, zahlung ausstehend, überfällig, gesperrt, blockiert"
    );

    private static readonly string[] s_partialWords = ToKeys("partial, partie, teilweise");

    // In pretix, an organiser can confirm an order before it is paid. Its tickets are then valid.
    private static readonly string[] s_confirmedPrefixes = ToKeys(
        "pending (confirmed), en attente (confirmé), ausstehend (bestätigt)"
    );

    /// <summary>Returns the most restrictive status of a row's cells. A missing column is an empty string.</summary>
    public static ShopStatus Parse(string statusHeader, string status, string paid, string blocked)
    {
        ShopStatus[] statuses =
        [
            ParseStatusColumn(statusHeader, status),
            s_no.Contains(NameKey.From(paid)) ? ShopStatus.OnHold : ParseWords(paid),
            IsBlocked(blocked) ? ShopStatus.OnHold : ShopStatus.Valid,
            ParseWords(blocked),
        ];
        return statuses.Max();
    }

    /// <remarks>Anything but a clear "no" blocks, because pretix lists reasons, such as "api:fraud".</remarks>
    private static bool IsBlocked(string cell)
    {
        var key = NameKey.From(cell);
        return key.Length > 0 && !s_no.Contains(key) && !s_notBlocked.Contains(key);
    }

    private static ShopStatus ParseStatusColumn(string header, string cell)
    {
        // The pretix ticket shop exports the statuses cancelled, expired, refunded and pending as single letters.
        if (cell is "c" or "e" or "r")
        {
            return ShopStatus.Cancelled;
        }

        if (cell is "n" && NameKey.From(header) is "STATUS" or "STATUT")
        {
            return ShopStatus.OnHold;
        }

        // For a yes/no column, use its header as the status: "Yes" under "Cancelled" means cancelled.
        return ParseWords(s_yes.Contains(NameKey.From(cell)) ? header : cell);
    }

    private static ShopStatus ParseWords(string text)
    {
        var key = NameKey.From(text);
        if (StartsWithAny(key, s_cancelledPrefixes))
        {
            // A partial refund or cancellation leaves the ticket valid.
            var isPartial = Array.Exists(s_partialWords, word => key.Contains(word, StringComparison.Ordinal));
            return isPartial ? ShopStatus.Valid : ShopStatus.Cancelled;
        }

        var isOnHold = StartsWithAny(key, s_onHoldPrefixes) && !StartsWithAny(key, s_confirmedPrefixes);
        return isOnHold ? ShopStatus.OnHold : ShopStatus.Valid;
    }

    private static bool StartsWithAny(string key, string[] prefixes) =>
        Array.Exists(prefixes, prefix => key.StartsWith(prefix, StringComparison.Ordinal));

    private static string[] ToKeys(string words) => Array.ConvertAll(words.Split(','), NameKey.From);
}
