namespace Actors.Api.Meetings;

/// <summary>Reads a list of people, and checks it against a meeting's links before any of them is invited.</summary>
internal static class InviteeList
{
    private const int MinPhoneDigits = 8;
    private static readonly char[] s_separators = [' ', '\u00a0', ',', '<', '>', '"'];

    /// <summary>Reads one name and email address per line, as guests.</summary>
    /// <exception cref="ProblemException">The text is empty, or a line is invalid.</exception>
    public static List<CreateLinkRequest> Parse(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return [.. lines.SelectMany(SplitRecipients).DefaultIfEmpty("").Select(ParsePerson)];
    }

    /// <summary>Returns the links to create. People who share an email address get different IDs.</summary>
    /// <exception cref="ProblemException">A person's link differs or is spent, or the list adds no link.</exception>
    public static List<CreateLinkRequest> SelectNew(
        IReadOnlyList<CreateLinkRequest> people,
        IEnumerable<LinkInfo> links
    )
    {
        var active = links.Where(link => link.Revoked is null).ToList();
        var usedIds = active.Select(link => link.Content.Id).ToHashSet(StringComparer.Ordinal);
        var added = new List<CreateLinkRequest>();
        foreach (var person in people.DistinctBy(entry => GetKey(entry.Name, entry.Email)))
        {
            var key = GetKey(person.Name, person.Email);
            if (active.Find(link => GetKey(link.Content.Name, link.Content.Email) == key) is { } existing)
            {
                EnsureSatisfies(existing, person);
            }
            else
            {
                added.Add(usedIds.Add(person.Id) ? person : person with { Id = $"{person.Id} {person.Name}" });
            }
        }

        return added.Count > 0 ? added : throw CreateAlreadyInvited(people[0]);
    }

    private static (string Name, string? Email) GetKey(string name, string? email) =>
        (name.ToUpperInvariant(), email?.ToUpperInvariant());

    private static void EnsureSatisfies(LinkInfo link, CreateLinkRequest person)
    {
        var wanted = person.ToDefinition(Language.English);
        if (wanted.Role != link.Content.Role || wanted.IsSingle != link.Content.IsSingle)
        {
            throw new ProblemException(
                MeetingProblems.LinkIdInUse,
                Translatable(
                    "{person} is already invited with other details. Remove the line, or revoke that link first.",
                    person.Name
                )
            );
        }

        if (link.IsSpent || (person.Invite is true && link.Invited is null))
        {
            throw CreateAlreadyInvited(person);
        }
    }

    private static ProblemException CreateAlreadyInvited(CreateLinkRequest person) =>
        new(
            MeetingProblems.LinkIdInUse,
            Translatable(
                "{person} is already invited. Remove the line. "
                    + "To resend or renew the link, select the name under Invitations.",
                person.Name
            )
        );

    // Outlook separates recipients with semicolons, and a spreadsheet separates one person's cells with them.
    private static string[] SplitRecipients(string line)
    {
        var parts = line.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return parts.All(part => part.Contains('@')) ? parts : [line];
    }

    private static CreateLinkRequest ParsePerson(string line)
    {
        // A row from a spreadsheet can have other cells, such as a phone number or a date.
        var cells = line.Split('\t', ';').Where(cell => cell.Any(char.IsLetter));
        var words = string.Join(' ', cells).Split(s_separators, StringSplitOptions.RemoveEmptyEntries);
        var email = Array.Find(words, word => word.Contains('@'));
        var hasPhoneNumber =
            words.Where(word => !word.Any(char.IsLetter)).Sum(word => word.Count(char.IsDigit)) >= MinPhoneDigits;
        var nameWords = words.Where(word => word != email && (!hasPhoneNumber || word.Any(char.IsLetter)));
        var name = string.Join(' ', nameWords.DefaultIfEmpty(email?.Split('@')[0]));
        var link = new CreateLinkRequest(email?.ToLowerInvariant() ?? name, name, email, Invite: email is not null);
        return RequestBodies.GetValidationError(link) is null && !name.Contains('@')
            ? link
            : throw new ProblemException(
                Problem.Invalid,
                Translatable("Correct the line “{line}”: enter one name and one email address.", line)
            );
    }
}
