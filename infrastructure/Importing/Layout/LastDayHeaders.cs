namespace Actors.Importing;

/// <summary>The headers that name a last day, whatever ends on it.</summary>
public static class LastDayHeaders
{
    /// <summary>In the form of <see cref="ImportField.Headers"/>.</summary>
    public const string All =
        "last day, expiry date, expiration date, date of expiry, expiry, expiration, expires, expires on, dateexpiry, "
        + "valid until, valid to, valid through, end date, dernier jour, date d’expiration, expire le, échéance, "
        + "date d’échéance, date de fin, fin de validité, date de fin de validité, valable jusqu’au, "
        + "valide jusqu’au, letzter tag, ablaufdatum, gültig bis, ablauf, enddatum, último día, "
        + "fecha de caducidad, fecha de vencimiento, fecha de expiración, caducidad, vencimiento, válido hasta, "
        + "fecha de fin, fecha fin, последний день, срок действия, действителен до, действует до, "
        + "дата окончания, تاريخ الانتهاء, تاريخ انتهاء الصلاحية, صالح حتى";

    private static readonly HashSet<string> s_keys = new(
        All.Split(',').Select(ImportTable.NormalizeHeader),
        StringComparer.Ordinal
    );

    /// <summary>Only its accent tells "Expiré le", which marks the rows that are over, from "Expire le".</summary>
    public static bool Contains(string header) =>
        s_keys.Contains(ImportTable.NormalizeHeader(header))
        && new HeaderWords(header).Meaning is not > RowStatus.Valid;
}
