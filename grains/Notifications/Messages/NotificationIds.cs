using System.Buffers;

namespace Actors.Notifications;

/// <summary>
/// Derives notification IDs from message IDs. The same message and recipient always give the same ID, which lets a
/// user grain detect and ignore a duplicate.
/// </summary>
public static class NotificationIds
{
    /// <summary>Starts the ID of a message with a personal printer's PIN. 32 random characters follow.</summary>
    public const string PrinterPrefix = "printer-";

    private const string MeetingPrefix = "meeting-";
    private const int PrivateIdLength = 40;

    private static readonly SearchValues<char> s_messageIdCharacters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
    );

    /// <summary>Returns the notification id for one recipient of a message to a list or a group.</summary>
    public static string ForRecipient(string message, string user) => $"{message}.{TextHash.ToHex(user, bytes: 8)}";

    /// <summary>
    /// Returns whether a message has a PIN or a personal link. Its ID must stay unknown, because any program that may
    /// send notifications can read a message by its ID.
    /// </summary>
    public static bool IsPrivate(string message) =>
        message.Length == PrivateIdLength
        && (
            message.StartsWith(MeetingPrefix, StringComparison.Ordinal)
            || message.StartsWith(PrinterPrefix, StringComparison.Ordinal)
        );

    public static string GetMessageId(string notification) => notification.Split('.')[0];

    /// <summary>
    /// Returns whether the text is a valid notification ID: <c>{message ID}</c> or <c>{message ID}.{16-character
    /// hash}</c>.
    /// </summary>
    public static bool IsValid(string id)
    {
        var end = id.IndexOf('.', StringComparison.Ordinal);
        return end < 0
            ? IsValidMessageId(id)
            : IsValidMessageId(id.AsSpan(0, end)) && id.Length - end - 1 == 16 && IsValidMessageId(id.AsSpan(end + 1));
    }

    private static bool IsValidMessageId(ReadOnlySpan<char> id) =>
        id.Length is > 0 and <= 64 && !id.ContainsAnyExcept(s_messageIdCharacters);
}
