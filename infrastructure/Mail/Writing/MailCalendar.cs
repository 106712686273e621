namespace Actors.Mail;

/// <summary>
/// A calendar event in an email (RFC 6047). It is sent inline, and again as an attachment for mail clients that have no
/// calendar support.
/// </summary>
/// <param name="Method"><c>PUBLISH</c> or <c>CANCEL</c> (RFC 5546). Must match the METHOD in the text.</param>
/// <param name="Text">The event in iCalendar format (RFC 5545).</param>
public sealed record MailCalendar(string Method, string Text)
{
    public const string ProductId = "-//Actors//Calendar//EN";

    /// <summary>Unlike REQUEST, this method does not make calendar apps send replies (RFC 5546, section 3.2).</summary>
    public const string Publish = "PUBLISH";
    public const string Cancel = "CANCEL";

    private const int MaxLineBytes = 75;

    /// <summary>Returns an entry's UID. It names no domain, because it must outlast a change of the sender.</summary>
    public static string CreateUid(string key) => $"{key}@actors";

    /// <summary>Sets the ORGANIZER of every entry. RFC 5546 requires one, and providers compare it with From.</summary>
    public MailCalendar WithOrganizer(MailParty? organizer)
    {
        if (organizer is null)
        {
            return this;
        }

        var name = MailMessages.ToSingleLine(organizer.Name ?? organizer.Address).Replace('"', '\'');
        var unfolded = Text.Replace("\r\n ", "", StringComparison.Ordinal);
        var text = new StringBuilder();
        foreach (var line in unfolded.Split("\r\n", StringSplitOptions.RemoveEmptyEntries))
        {
            if (!line.StartsWith("ORGANIZER", StringComparison.Ordinal))
            {
                AppendFolded(text, line);
            }

            if (line is "BEGIN:VEVENT")
            {
                AppendFolded(text, $"ORGANIZER;CN=\"{name}\":mailto:{organizer.Address}");
            }
        }

        return this with
        {
            Text = text.ToString(),
        };
    }

    private static void AppendFolded(StringBuilder text, string line)
    {
        var length = 0;
        foreach (var character in line.EnumerateRunes())
        {
            if (length + character.Utf8SequenceLength > MaxLineBytes)
            {
                text.Append("\r\n ");
                length = 1;
            }

            text.Append(character);
            length += character.Utf8SequenceLength;
        }

        text.Append("\r\n");
    }
}
