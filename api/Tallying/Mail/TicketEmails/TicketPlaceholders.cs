using System.Text.RegularExpressions;

namespace Actors.Api.Tallying.Mail;

/// <summary>Checks and fills the placeholders in the subject and text of a ticket email.</summary>
internal static partial class TicketPlaceholders
{
    public const string Name = "{name}";
    public const string FirstName = "{first_name}";
    public const string Event = "{event}";
    public const string Date = "{date}";
    public const string Place = "{place}";
    public const string Link = "{ticket_link}";

    private const int MaxQuotedLength = 60;
    private const string LastName = "{last_name}";
    private const string Type = "{ticket_type}";
    private const string Company = "{company}";
    private const string Organisation = "{organisation}";

    /// <summary>
    /// The field names that other mailing tools put between brackets or symbols, without case and separators. Other
    /// words in brackets are ordinary text, as in "[Reminder]".
    /// </summary>
    private static readonly string[] s_fieldNames =
    [
        .. "name firstname lastname fullname givenname surname fname lname email company".Split(' '),
        .. "event eventname date place tickettype organisation organization".Split(' '),
        .. "nom prenom prénom nomdefamille lieu société vorname nachname".Split(' '),
        .. "yourname votrenom votreprénom attendeename".Split(' '),
    ];

    /// <summary>The placeholders that are offered, with what they stand for.</summary>
    public static IReadOnlyList<(string Placeholder, LocalizableText Description)> All { get; } =
    [
        (Name, Translatable("Full name")),
        (FirstName, Translatable("First name, or the full name if it is not known")),
        (LastName, Translatable("Last name, or the full name if it is not known")),
        (Company, Translatable("Company")),
        (Type, Translatable("Ticket type")),
        (Event, Translatable("Name of the event")),
        (Date, Translatable("Dates and times of the ticket")),
        (Place, Translatable("Place of the event")),
        (Organisation, Translatable("Name of your organisation")),
        (Link, Translatable("Link to each ticket’s page (not in the subject)")),
    ];

    /// <summary>Returns the first text that looks like a placeholder but is not a valid one, or null.</summary>
    public static string? FindUnknown(string template)
    {
        var inBraces = BracesRegex().Matches(template).Select(match => match.Value).Where(found => !IsKnown(found));

        // Percent-encoding and query strings would look like the placeholders of other tools.
        var prose = UrlRegex().Replace(template, " ");
        var foreign = ForeignRegex().Matches(prose).Concat(LinkTagRegex().Matches(template));
        var inBrackets = BracketsRegex().Matches(prose).Select(match => match.Value).Where(IsFieldName);
        return inBraces.Concat(foreign.Select(match => match.Value)).Concat(inBrackets).FirstOrDefault();
    }

    /// <summary>Returns why a subject or text cannot be sent for an event, or null if it can.</summary>
    public static LocalizableText? FindProblem(string template, EventDetails details)
    {
        if (FindUnknown(template) is { } unknown)
        {
            var valid = string.Join(", ", All.Select(entry => entry.Placeholder));
            var quoted = ColumnText.Truncate(unknown, MaxQuotedLength);
            return Translatable("{text} is not a placeholder. Remove it or use one of these: {list}.", quoted, valid);
        }

        if (template.Contains(Date, StringComparison.Ordinal) && (details.StartDate ?? details.EndDate) is null)
        {
            return Translatable("This event has no dates. Add them in its settings, or remove {placeholder}.", Date);
        }

        if (template.Contains(Place, StringComparison.Ordinal) && string.IsNullOrEmpty(details.Venue))
        {
            return Translatable("This event has no place. Add it in its settings, or remove {placeholder}.", Place);
        }

        return null;
    }

    /// <summary>Fills the placeholders in one pass, so that braces in a value are never taken for one.</summary>
    /// <param name="address">Stands in for a missing name, so that the sentences stay complete.</param>
    /// <param name="links">The value of <see cref="Link"/>. It is secret, so a subject gets none.</param>
    public static string Fill(
        string template,
        IssuedTicket ticket,
        string address,
        string organisation,
        Language language,
        string links = ""
    )
    {
        var standIn = ticket.WasTypedAtDoor ? language.P("in place of a name", "visitor") : address;
        var name = ticket.Name.Full.Length > 0 ? ticket.Name.Full : standIn;
        var isRightToLeft = BidiText.HasRightToLeftLetter(template);
        var urls = UrlRegex().Matches(template);
        return BracesRegex()
            .Replace(template, match =>
            {
                // Direction marks would break a link.
                var isInUrl = urls.Any(url => match.Index > url.Index && match.Index < url.Index + url.Length);
                var value = GetValue(match.Value);
                return isInUrl || match.Value is Link ? value : BidiText.Isolate(value, isRightToLeft);
            });

        string GetValue(string placeholder) =>
            placeholder switch
            {
                Name => name,
                FirstName => ticket.Name.Given.Length > 0 ? ticket.Name.Given : name,
                LastName => ticket.Name.Surname.Length > 0 ? ticket.Name.Surname : name,
                Company => ticket.Company,
                Type => ticket.TypeName,
                Event => ticket.EventName,
                Date => ticket.FormatDates(language),
                Place => ticket.Venue,
                Organisation => organisation,
                Link => links,
                _ => throw new FormatException("The template has an unknown placeholder."),
            };
    }

    private static bool IsKnown(string text) => All.Any(entry => entry.Placeholder == text);

    private static bool IsFieldName(string text)
    {
        // Some tools add an object or an option to the name, as in "[Contact.FirstName,fallback=friend]".
        var name = text.Split(',')[0].Split('.')[^1].Trim('_');
        return name.Contains('_', StringComparison.Ordinal)
            || s_fieldNames.Contains(string.Concat(name.Where(char.IsLetter)), StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Matches anything in braces, and a single brace with the word beside it.</summary>
    [GeneratedRegex(@"\$?[{｛]+[^{}｛｝\r\n]*[}｝]+|[{｛]+\w*|\w*[}｝]+", RegexOptions.NonBacktracking)]
    private static partial Regex BracesRegex();

    /// <summary>Matches <c>%name%</c>, <c>[[name]]</c>, <c>((name))</c> and <c>&lt;%= name %&gt;</c>.</summary>
    [GeneratedRegex(
        @"%+\p{L}[\w.]+%+|\[\[[^\]\r\n]+\]\]|\(\([^()\r\n]+\)\)|<%[^%\r\n]+%>",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex ForeignRegex();

    /// <summary>Matches <c>*|FNAME|*</c> and <c>%%name%%</c>, which are placeholders even inside a URL.</summary>
    [GeneratedRegex(@"\*\|[^|\r\n]+\|\*|%%\p{L}[\w.]+%%", RegexOptions.NonBacktracking)]
    private static partial Regex LinkTagRegex();

    /// <summary>Matches marked words, such as <c>[Name]</c>, <c>«Name»</c>, <c>#name#</c> and <c>$name</c>.</summary>
    [GeneratedRegex(
        @"\[[\w .,=-]+\]|<+[\w -]+>+|«[\w-][\w -]*»|\$\p{L}\w*|%\p{L}[\w -]*%|#+\w+#+|@+\w+@+|~+\w+~+|__\w+__",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex BracketsRegex();

    [GeneratedRegex(@"https?://\S+", RegexOptions.NonBacktracking)]
    private static partial Regex UrlRegex();
}
