namespace Actors.Importing;

/// <summary>Tells the export of a ticket shop from a list that its author knows row by row.</summary>
internal static class ShopExports
{
    private const int SampleRows = 20;
    private const int MinRandomCodeLength = 5;

    /// <summary>Longer than member numbers are, and than telephone numbers without a leading zero.</summary>
    private const int MinBarcodeDigits = 12;

    /// <summary>The stems of "order", "ticket" and "barcode", for headers that no field knows.</summary>
    private static readonly string[] s_orderStems = StatusWords.ToKeys(
        "order, ordre, ordin, booking, ticket, barcode, command, billet, bestel, bestil, buchung, pedido, encomenda, "
            + "zamówie, objedná, tilaus, rendelés, comand, comenzi, sipariş, narudž, παραγγελ, заказ, замовлен, "
            + "reference, transaction, 注文, 订单, 訂單, 주문, طلب, הזמנה"
    );

    /// <summary>The usual columns of an export. This list need not grow: any other joins the shared question.</summary>
    private static readonly string[] s_standardHeaders = StatusWords.ToKeys(
        "id, title, job title, gender, country, pays, land, language, langue, locale, currency, devise, seat, "
            + "workshop, dietary needs, product id, event id, checked in, checked out, automatically checked in, "
            + "requires special attention, position id"
    );

    public static bool IsStandardHeader(string header) => s_standardHeaders.Contains(NameKey.From(header));

    /// <summary>Returns whether a file has order numbers or barcodes, and was not exported from here.</summary>
    public static bool IsOne(ImportTable table)
    {
        var shopColumns = table.Columns.Concat(table.DetectedColumns).Where(pair => pair.Key.IsFromShop).ToList();
        if (table.IsOwnExport || shopColumns.Count == 0)
        {
            return false;
        }

        return shopColumns.Exists(pair => pair.Value > 0 && table.Rows.Any(row => row[pair.Value].Length > 0))
            || Enumerable.Range(1, table.Headers.Length).Any(column => HoldsCodes(table, column));
    }

    private static bool HoldsCodes(ImportTable table, int column)
    {
        var cells = table.Rows.Take(SampleRows).Select(row => row[column]).Distinct(StringComparer.Ordinal).ToList();
        var codes = cells.FindAll(cell => cell.Any(char.IsDigit) && !cell.AsSpan().ContainsAny(" @.,+"));
        if (codes.Count * 2 <= cells.Count || codes.Count * 3 < Math.Min(SampleRows, table.Rows.Count))
        {
            return false;
        }

        var header = NameKey.From(table.Headers[column - 1]);
        return Array.Exists(s_orderStems, stem => header.Contains(stem, StringComparison.Ordinal))
            || codes.TrueForAll(code =>
                code is [not '0', ..] && code.Length >= MinBarcodeDigits && code.All(char.IsDigit)
            )
            || AreRandom(codes);
    }

    /// <summary>Generated codes have one length and digits anywhere. Member numbers follow one pattern.</summary>
    private static bool AreRandom(List<string> codes)
    {
        var patterns = codes.Select(code => string.Concat(code.Select(letter => char.IsDigit(letter) ? '9' : 'A')));
        return codes.TrueForAll(code => code.Length >= MinRandomCodeLength && code.Length == codes[0].Length)
            && patterns.Distinct(StringComparer.Ordinal).Count() >= Math.Clamp(codes.Count, 2, 3);
    }
}
