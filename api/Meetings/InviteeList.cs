namespace Actors.Api.Meetings;

/// <summary>Checks a list of people against a meeting's links before any of them is invited.</summary>
internal static class InviteeList
{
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
}
