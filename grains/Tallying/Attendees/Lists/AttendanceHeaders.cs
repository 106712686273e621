namespace Actors.Tallying.Attendees;

/// <summary>The headers that an attendance export writes and an import recognises.</summary>
public static class AttendanceHeaders
{
    public static LocalizableText Name { get; } = TranslatableIn("attendee field", "Name");

    public static LocalizableText Status { get; } = TranslatableIn("export column", "Status");
}
