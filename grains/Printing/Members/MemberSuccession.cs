namespace Actors.Printing;

/// <summary>What print-api's route does to the stored members who have the uploaded numbers.</summary>
/// <remarks>
/// Files, prints and printers belong to a member's ID. The route cannot ask whether a number with another surname is
/// still the same person's, so it assumes what does no harm if it is wrong: she gets a new ID, and sees nothing of the
/// former member, but may print no more than that member could.
/// </remarks>
/// <param name="KeptIds">For each uploaded member, the ID that she keeps, or null if she gets a new one.</param>
/// <param name="Replaced">The IDs of all stored members who have an uploaded number.</param>
internal sealed record MemberSuccession(long?[] KeptIds, HashSet<long> Replaced, List<NumberHandover> Handovers)
{
    public static MemberSuccession Plan(IReadOnlyList<NewMember> members, IReadOnlyList<PrintOwner> known)
    {
        // Union numbers come first. Otherwise a member who takes over a student number could take the ID, and with it
        // the files, of a namesake who is still in the list.
        List<Match> matches =
        [
            .. FindMatches(members, known, member => member.UnionNumber, old => old.UnionNumber),
            .. FindMatches(members, known, member => member.StudentNumber, old => old.StudentNumber),
        ];
        var keptIds = new long?[members.Count];
        var kept = new HashSet<long>();
        foreach (var match in matches.Where(match => match.HasSameSurname))
        {
            if (keptIds[match.Position] is null && kept.Add(match.Id))
            {
                keptIds[match.Position] = match.Id;
            }
        }

        // A member who stays in the list keeps her limits to herself.
        var handovers = matches
            .Where(match => keptIds[match.Position] is null && !kept.Contains(match.Id))
            .DistinctBy(match => match.Position)
            .Select(match => new NumberHandover(
                match.Id,
                members[match.Position].UnionNumber,
                members[match.Position].StudentNumber
            ));
        return new(keptIds, [.. matches.Select(match => match.Id)], [.. handovers]);
    }

    /// <remarks>Spreadsheets drop leading zeros, so 7 is the number 007, but only if the surnames match too.</remarks>
    private static IEnumerable<Match> FindMatches(
        IReadOnlyList<NewMember> members,
        IReadOnlyList<PrintOwner> known,
        Func<NewMember, string?> getNumber,
        Func<PrintOwner, string?> getOldNumber
    )
    {
        var byNumber = known
            .OrderBy(old => old.Id)
            .ToLookup(old => MemberDirectory.NormalizeNumber(getOldNumber(old)), StringComparer.Ordinal);
        return from entry in members.Index()
            let number = getNumber(entry.Item)
            where number is not null
            from old in byNumber[MemberDirectory.NormalizeNumber(number)]
            let hasSameSurname = NameKey.AreSame(old.Surname, entry.Item.Surname)
            where hasSameSurname || getOldNumber(old) == number
            select new Match(entry.Index, old.Id, hasSameSurname);
    }

    private sealed record Match(int Position, long Id, bool HasSameSurname);
}

/// <summary>A new member, known by her numbers, who takes over the limits of a former one.</summary>
internal sealed record NumberHandover(long Former, string? UnionNumber, string? StudentNumber);
