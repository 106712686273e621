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

    /// <summary>Returns whether the names would count as one if the addresses were the same.</summary>
    public static bool HasSameNameRespelt(PlannedRow row)
    {
        const string Address = "same@example.org";
        var owner = new TicketOwner(CorrectionPairing.GetName(row.Ticket!), Address);
        return HolderChangeRules.Classify(owner, new(CorrectionPairing.GetName(row), Address)) is HolderChange.None;
    }

    /// <summary>Returns whether the addresses differ at most in a typo or in their domain.</summary>
    public static bool HasSimilarEmail(PlannedRow row) =>
        row.Key.Email.Length > 0
        && (row.Key.Email.Split('@')[0] == GetTicketEmail(row).Split('@')[0] || HasTypoInEmail(row));

    public static bool MayHaveSameEmail(PlannedRow row) => !HasOtherEmail(row) || HasSimilarEmail(row);

    public static bool HasLikeHolder(PlannedRow row) => MayHaveSameEmail(row) && HasSameNameRespelt(row);

    /// <remarks>Addresses that are numbered belong to different people.</remarks>
    public static bool HasTypoInEmail(PlannedRow row) =>
        HolderChangeRules.DifferByOneTypo(row.Key.Email, GetTicketEmail(row))
        && row.Key.Email.Where(char.IsDigit).SequenceEqual(GetTicketEmail(row).Where(char.IsDigit));

    public static bool IsOtherPurchase(PlannedRow row) =>
        HasOtherTicketNumber(row) || HasOtherBarcode(row) || HasOtherBooking(row);

    /// <summary>Returns whether only one of the ticket number, the barcode and the booking reference differs.</summary>
    public static bool HasOneOtherIdentifier(PlannedRow row) =>
        new[] { HasOtherTicketNumber(row), HasOtherBarcode(row), HasOtherBooking(row) }.Count(differs => differs) == 1;

    /// <summary>Returns whether the row has the ticket's booking reference, but another barcode or number.</summary>
    public static bool MayBeReissue(PlannedRow row) =>
        row.HasBookingReference
        && row.Booking!.Id == row.Ticket!.Booking?.Id
        && (HasOtherBarcode(row) || HasOtherTicketNumber(row));

    /// <summary>Returns whether the ticket numbers differ only in a prefix or punctuation, like 17 and T-17.</summary>
    public static bool HasSameNumberReformatted(PlannedRow row)
    {
        var (one, other) = (NameKey.From(row.Key.TicketNumber), NameKey.From(row.Ticket!.Reference));
        return HasOtherTicketNumber(row)
            && GetDigits(one) is { Length: > 0 } digits
            && digits == GetDigits(other)
            && (one.EndsWith(other, StringComparison.Ordinal) || other.EndsWith(one, StringComparison.Ordinal));
    }

    public static string GetDigits(string number) => string.Concat(number.Where(char.IsDigit)).TrimStart('0');

    public static bool HasOtherTicketNumber(PlannedRow row) =>
        Differ(row.Key.TicketNumber, PersonKey.NormalizeNumber(row.Ticket!.Reference));

    public static bool HasOtherBarcode(PlannedRow row) => row.Barcode is not null && TicketIndex.HasBarcode(row.Ticket);

    public static bool HasOtherBooking(PlannedRow row) =>
        Differ(row.Booking?.Reference ?? "", row.Ticket!.Booking?.Reference ?? "");

    public static string GetTicketEmail(PlannedRow row) => row.Ticket!.Recipient.ToLowerInvariant();

    private static bool Differ(string one, string other) =>
        one.Length > 0 && other.Length > 0 && !one.Equals(other, StringComparison.OrdinalIgnoreCase);
}
