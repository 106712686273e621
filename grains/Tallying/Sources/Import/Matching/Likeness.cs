namespace Actors.Tallying.Sources;

/// <summary>What a matched row and its ticket have in common. A missing value neither agrees nor differs.</summary>
internal static class Likeness
{
    public static bool SharesEmail(PlannedRow row) => row.Key.Email.Length > 0 && row.Key.Email == GetTicketEmail(row);

    public static bool HasOtherEmail(PlannedRow row) => Differ(row.Key.Email, GetTicketEmail(row));

    public static bool HasOtherNumber(PlannedRow row, PersonalNumbers numbers) =>
        Differ(numbers.Read(row), numbers.Read(row.Ticket!));

    public static bool SharesPartOfName(PlannedRow row) =>
        HolderChangeRules.ShareWord(row.Ticket!.NameOrEmpty, row.Result.Name);

    public static bool IsCorrection(PlannedRow row)
    {
        var owner = new TicketOwner(row.Ticket!.NameOrEmpty, row.Ticket!.Recipient);
        return HolderChangeRules.Classify(owner, new(row.Result.Name, row.Key.Email)) is HolderChange.None;
    }

    public static bool IsOtherPurchase(PlannedRow row) =>
        Differ(row.Key.TicketNumber, PersonKey.NormalizeNumber(row.Ticket!.Reference))
        || (row.Barcode is not null && row.Ticket!.Barcodes is { Length: > 0 })
        || Differ(row.Booking?.Reference ?? "", row.Ticket!.Booking?.Reference ?? "");

    public static string GetTicketEmail(PlannedRow row) => row.Ticket!.Recipient.ToLowerInvariant();

    private static bool Differ(string one, string other) =>
        one.Length > 0 && other.Length > 0 && !one.Equals(other, StringComparison.OrdinalIgnoreCase);
}
