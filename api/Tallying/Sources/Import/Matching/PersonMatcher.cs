using Actors.Importing;
using Match = (Actors.Api.Tallying.Sources.PersonRow Row, Actors.Tallying.Ticketing.Holder Ticket);

namespace Actors.Api.Tallying.Sources;

/// <summary>
/// The steps of <see cref="AttendeeMatcher"/> for attendees whom the name and address do not identify: namesakes, and
/// those whose name or address has changed.
/// </summary>
/// <param name="mayShowTickets">Whether the caller may see the tickets' current values.</param>
internal sealed class PersonMatcher(PersonalNumbers numbers, QuestionList questions, bool mayShowTickets)
{
    public const string OtherPerson = "separate";
    public const string SamePerson = "same";

    /// <summary>Fewer attendees who are missing from a file have probably just left its list.</summary>
    private const int MinSizeOfOtherList = 3;

    public static readonly ImportChoice[] Choices =
    [
        new(OtherPerson, Translatable("Another person")),
        new(SamePerson, Translatable("The same person")),
    ];

    /// <summary>Matches equal names by their personal number, whatever their order and ticket type.</summary>
    public void MatchNamesakes(
        IEnumerable<PersonRow> rows,
        IEnumerable<Holder> tickets,
        Action<PersonRow, Holder> assign
    )
    {
        var numbered = rows.Where(row => numbers.Read(row).Length > 0)
            .ToLookup(row => (row.Key.Name, Number: numbers.Read(row)));
        if (numbered.Count == 0)
        {
            return;
        }

        var stored = tickets.ToLookup(ticket => (NameKey.From(ticket.NameOrEmpty), numbers.Read(ticket)));
        foreach (var same in numbered)
        {
            if (same.ToList() is not [var row] || stored[same.Key].ToList() is not [var ticket])
            {
                continue;
            }

            var wasAddedAgain = ticket.Revoked && stored[(same.Key.Name, "")].Any(other => !other.Revoked);
            if (!wasAddedAgain && !IsOtherPurchase(row, ticket) && !Differ(row.Key.Email, GetEmail(ticket)))
            {
                assign(row, ticket);
                row.IsMatchCertain = true;
            }
        }
    }

    /// <summary>Asks about rows that have only a name in common with their ticket, and another number.</summary>
    public void SeparateRenumbered(List<PersonRow> rows, IEnumerable<string> knownNames)
    {
        var matches = rows.Where(row => row is { HasUniqueKey: false, Booking: null, ExistingCertificate: not null })
            .Select(row => (Row: row, Ticket: row.ExistingCertificate!))
            .Where(match => HasOtherNumber(match) && !SharesEmail(match))
            .ToList();
        var names = matches.Select(match => match.Row.Key.Name).ToHashSet(StringComparer.Ordinal);
        var hasNamesakes = knownNames.Count(names.Contains) > names.Count;
        var text = Translatable("Rows with an attendee’s name but another “{column}”", numbers.Header);
        Ask("renumbered", text, matches, hasNamesakes ? null : SamePerson);
    }

    /// <summary>Doubts a match by name alone if the missing attendees suggest several lists.</summary>
    public void SeparateLists(List<PersonRow> rows, IEnumerable<Holder> tickets)
    {
        var matched = rows.FindAll(row => row.ExistingCertificate is not null);
        var missingCount = tickets
            .Where(ticket => ticket is { Revoked: false, Erased: false })
            .ExceptBy(matched.Select(row => row.CertificateId), ticket => ticket.Id)
            .Count();
        if (missingCount < Math.Max(MinSizeOfOtherList, matched.Count / 10))
        {
            return;
        }

        var matches = matched.Select(row => (Row: row, Ticket: row.ExistingCertificate!)).Where(RestsOnName).ToList();
        matches.ForEach(match => match.Row.MayBeNamesake = true);
        var isNewList = matched.Count * 2 < rows.Count;
        Ask(
            "other-list",
            Translatable("Rows with the name of an attendee who may come from another list"),
            isNewList ? matches : matches.FindAll(CanBeToldApart),
            isNewList ? null : SamePerson
        );

        // The next version of either list could not tell which of two such tickets is its own.
        foreach (
            var (row, _) in matches.Where(match => match.Row.ExistingCertificate is null && !CanBeToldApart(match))
        )
        {
            row.CertificateId = Guid.Empty;
            row.Result = row.Result.RejectIfProblem(PersonRowProblems.NameTaken);
        }
    }

    /// <summary>Asks whether rows that look new are attendees who seem to have left the file.</summary>
    public void MatchChanged(List<PersonRow> rows, List<Holder> tickets, Action<PersonRow, Holder> assign)
    {
        var byNumber = Pair(rows, numbers.Read, tickets, numbers.Read)
            .FindAll(match => SharesEmail(match) || SharesPartOfName(match));
        var taken = byNumber.Select(match => match.Ticket.Id).ToHashSet();
        var otherRows = rows.Except(byNumber.Select(match => match.Row));
        var otherTickets = tickets.Where(ticket => !ticket.Revoked && !taken.Contains(ticket.Id));
        var byEmail = Pair(otherRows, row => row.Key.Email, otherTickets, GetEmail)
            .FindAll(match => !HasOtherNumber(match) && (IsCorrection(match) || SharesPartOfName(match)));
        List<Match> all = [.. byNumber, .. byEmail];
        all.ForEach(match => assign(match.Row, match.Ticket));
        Ask(
            "changed-attendees",
            Translatable("Attendees whose name or email address seems to have changed"),
            [.. byNumber, .. byEmail.Where(IsCorrection)],
            SamePerson
        );

        // Nothing tells a nickname from a relative who shares the address.
        Ask(
            "shared-addresses",
            Translatable("Rows with an attendee’s email address but another name"),
            byEmail.FindAll(match => !IsCorrection(match)),
            suggestion: null
        );
        foreach (var (row, _) in all.Where(match => match.Row.ExistingCertificate is not null))
        {
            row.IsMatchCertain = true;
            row.IsSamePerson = true;
        }
    }

    /// <summary>Pairs by a key that one person has on each side. That person can have several tickets.</summary>
    private static List<Match> Pair(
        IEnumerable<PersonRow> rows,
        Func<PersonRow, string> getRowKey,
        IEnumerable<Holder> tickets,
        Func<Holder, string> getTicketKey
    )
    {
        var stored = tickets
            .OrderBy(ticket => ticket.Revoked)
            .ThenBy(ticket => ticket.Type, StringComparer.Ordinal)
            .ToLookup(getTicketKey, StringComparer.Ordinal);
        return
        [
            .. rows.OrderBy(row => !row.IsValidInShop)
                .ThenBy(row => row.Type?.Id, StringComparer.Ordinal)
                .GroupBy(getRowKey, StringComparer.Ordinal)
                .Where(same => same.Key.Length > 0 && same.DistinctBy(row => row.Key).Count() == 1)
                .Where(same => stored[same.Key].DistinctBy(PersonKey.From).Count() == 1)
                .SelectMany(same => same.Zip(stored[same.Key]))
                .Where(pair => !IsOtherPurchase(pair.First, pair.Second)),
        ];
    }

    private static bool IsOtherPurchase(PersonRow row, Holder ticket) =>
        Differ(row.Key.TicketNumber, PersonKey.NormalizeNumber(ticket.Reference))
        || (row.Barcode is not null && ticket.Barcodes is { Length: > 0 })
        || Differ(row.Booking?.Reference ?? "", ticket.Booking?.Reference ?? "");

    private static bool Differ(string one, string other) =>
        one.Length > 0 && other.Length > 0 && !one.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static string GetEmail(Holder ticket) => PersonKey.From(ticket).Email;

    private static bool SharesEmail(Match match) =>
        match.Row.Key.Email.Length > 0 && match.Row.Key.Email == GetEmail(match.Ticket);

    private static bool SharesPartOfName(Match match) =>
        HolderChangeRules.ShareWord(match.Ticket.NameOrEmpty, match.Row.Result.Name);

    private static bool IsCorrection(Match match)
    {
        var (row, ticket) = match;
        var owner = new TicketOwner(ticket.NameOrEmpty, ticket.Recipient);
        return HolderChangeRules.Classify(owner, new(row.Result.Name, row.Key.Email)) is HolderChange.None;
    }

    private static bool CanBeToldApart(Match match) =>
        !match.Row.IsMatchCertain && match.Row.Key.Email != GetEmail(match.Ticket);

    /// <summary>Purchases and personal numbers are left out, because they raise their own questions.</summary>
    private bool RestsOnName(Match match) =>
        match.Row is { HasUniqueKey: false, Booking: null, ExportedTicket: null, Key.Name: not "" }
        && match.Ticket is { Reference: "", Barcodes: null or [] }
        && (match.Row.Key.Email.Length == 0 || CanBeToldApart(match))
        && (numbers.Read(match.Row).Length == 0 || numbers.Read(match.Ticket).Length == 0);

    private bool HasOtherNumber(Match match) => Differ(numbers.Read(match.Row), numbers.Read(match.Ticket));

    private void Ask(string id, LocalizableText kind, List<Match> matches, string? suggestion)
    {
        if (matches.Count == 0)
        {
            return;
        }

        var rows = matches.Select(match => match.Row).OrderBy(row => row.Result.Source.Line).ToList();
        var text = Translatable("{kind}, such as {example}", kind, Describe(rows[0]));
        var answers = questions.AskForEach(
            new(id, Translatable("Same person or another?"), text, rows.Count, Choices) { Suggestion = suggestion },
            rows.ConvertAll(row => ($"{row.CertificateId}", row.Result.Source.Line, Describe(row)))
        );
        foreach (var (row, _) in rows.Zip(answers).Where(pair => pair.Second == OtherPerson))
        {
            // The certificate stays reserved, so that no later step gives it to this row after all.
            row.ExistingCertificate = null;
        }

        LocalizableText Describe(PersonRow row) => Transfers.DescribeChange(row, mayShowTickets);
    }
}
