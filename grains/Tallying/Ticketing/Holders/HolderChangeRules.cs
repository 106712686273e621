namespace Actors.Tallying.Ticketing;

/// <summary>Decides whether a new name or address is a correction or a transfer, for every source.</summary>
/// <remarks>
/// Both mistakes reach the door: a missed transfer admits the former holder, and a needless one invalidates a ticket
/// that was already sent. The result is therefore certain only if the name and the email address agree.
/// The console, the import and bookings ask the user about a doubtful case. A shop cannot ask. A client that saves or
/// transfers a certificate by its UUID has made the decision itself.
/// </remarks>
public static class HolderChangeRules
{
    /// <summary>In shorter words, one letter makes another name, as in Ada and Ida.</summary>
    private const int MinLengthWithTypo = 4;

    /// <summary>Returns whether the change is a transfer, unless the user says that the person is the same.</summary>
    public static bool IsAnotherPerson(TicketOwner current, TicketOwner next) =>
        Classify(current, next) >= HolderChange.LikelyTransfer;

    /// <summary>Compares the ticket's holder with the new one.</summary>
    /// <remarks>
    /// A buyer who says whom a nameless ticket is for keeps that ticket, because its code may already have been passed
    /// on. That does not apply to one addressed to another guest.
    /// </remarks>
    public static HolderChange Classify(TicketOwner current, TicketOwner next)
    {
        var hasBooking = (current.Booking ?? next.Booking) is not null;
        var isOtherBuyer = AreOtherAddresses(current.Booking?.BuyerEmail ?? "", next.Booking?.BuyerEmail ?? "");
        if (current.Booking is not null && next is { Name: "", Email: "" })
        {
            return isOtherBuyer ? HolderChange.LikelyTransfer : HolderChange.None;
        }

        var namesTicket = current.Name.Length == 0 && (next.Name.Length > 0 || current.Email.Length == 0);
        var leavesGuest =
            AreOtherAddresses(current.Email, current.Booking?.BuyerEmail ?? "")
            && AreOtherAddresses(current.Email, next.Email);
        return hasBooking && namesTicket && !isOtherBuyer && !leavesGuest
            ? HolderChange.None
            : ComparePeople(current.Name, current.Recipient, next.Name, next.Recipient);
    }

    /// <summary>Decides for a source that cannot ask. A new address under the same name is then a correction.</summary>
    internal static bool IsTransferWithoutAsking(TicketOwner current, TicketOwner next)
    {
        var keepsName = current.ShownName.Length > 0 && NameKey.AreSame(current.ShownName, next.ShownName);
        return !keepsName && IsAnotherPerson(current, next);
    }

    /// <summary>Returns whether a change leaves any doubt that the person is the same. A typo leaves none.</summary>
    internal static bool MayBeAnotherPerson(TicketOwner current, TicketOwner next)
    {
        var oldName = current.ShownName;
        var newName = next.ShownName;
        return AreOtherAddresses(current.Recipient, next.Recipient)
            || (oldName.Length == 0) != (newName.Length == 0)
            || ComparePeople(oldName, current.Recipient, newName, next.Recipient) != HolderChange.None;
    }

    internal static bool AreOtherAddresses(string email, string other) =>
        email.Length > 0 && other.Length > 0 && !email.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static HolderChange ComparePeople(string oldName, string oldEmail, string newName, string newEmail)
    {
        var hasBothEmails = oldEmail.Length > 0 && newEmail.Length > 0;
        var isSameEmail = hasBothEmails && oldEmail.Equals(newEmail, StringComparison.OrdinalIgnoreCase);
        var isOtherEmail = hasBothEmails && !isSameEmail;
        var oldWords = SplitIntoWords(oldName);
        var newWords = SplitIntoWords(newName);
        if (oldWords.Length == 0 || newWords.Length == 0)
        {
            return isOtherEmail ? HolderChange.LikelyTransfer : HolderChange.None;
        }

        if (NameKey.AreSame(oldName, newName) || oldWords.ToHashSet().SetEquals(newWords))
        {
            return HolderChange.None;
        }

        if (AreAllFoundIn(oldWords, newWords) || AreAllFoundIn(newWords, oldWords))
        {
            var mayBeRelative = oldWords.Any(word => newWords.Any(other => DifferOnlyInLastVowel(word, other)));
            return isSameEmail && !mayBeRelative ? HolderChange.None : HolderChange.LikelyCorrection;
        }

        if (isOtherEmail)
        {
            return ShareWord(oldName, newName) ? HolderChange.LikelyTransfer : HolderChange.Transfer;
        }

        // The first word is usually the given name, which a marriage does not change.
        return oldWords[0] == newWords[0] ? HolderChange.LikelyCorrection : HolderChange.LikelyTransfer;
    }

    /// <summary>Returns whether two names have a word in common, allowing for a typo.</summary>
    public static bool ShareWord(string one, string other)
    {
        var words = SplitIntoWords(other);
        return Array.Exists(SplitIntoWords(one), word => IsFoundIn(word, words));
    }

    public static string[] SplitIntoWords(string name) =>
        [.. name.Split([' ', ',', '-'], StringSplitOptions.RemoveEmptyEntries).Select(NameKey.From)];

    /// <summary>Returns whether a name has all the words, allowing for a typo in each.</summary>
    public static bool AreAllFoundIn(string[] words, string[] name) =>
        Array.TrueForAll(words, word => IsFoundIn(word, name));

    private static bool IsFoundIn(string word, string[] name) =>
        Array.Exists(name, other => word == other || DifferByOneTypo(word, other));

    /// <summary>Returns whether one letter was added, removed, changed or swapped with its neighbour.</summary>
    public static bool DifferByOneTypo(string one, string other) =>
        Typos.DifferByAtMostOne(one, other, MinLengthWithTypo);

    /// <summary>Such given names, like Louis and Louise, often belong to relatives who share an address.</summary>
    private static bool DifferOnlyInLastVowel(string one, string other)
    {
        char[] vowels = ['A', 'E', 'O'];
        return one != other && one.TrimEnd(vowels) == other.TrimEnd(vowels);
    }
}
