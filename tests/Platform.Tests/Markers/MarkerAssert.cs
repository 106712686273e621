namespace Actors.ApiKit;

/// <summary>Assertions about markers and declared tables. A failure lists every offending place.</summary>
internal static class MarkerAssert
{
    /// <summary>Asserts that every marker of these people is stored.</summary>
    public static void Kept(StoredData data, params MarkedPerson[] people) => NoProblems(ListMissing(data, people));

    /// <summary>Asserts that nothing contains a marker of these people or their member IDs.</summary>
    public static void Gone(StoredData data, params MarkedPerson[] people)
    {
        var markers = people.SelectMany(person => data.Find(person.Prefix));
        var memberIds = people.Select(person => person.MemberId).OfType<long>();
        var references = memberIds.SelectMany(id => data.FindColumn("member", id));
        NoProblems(markers.Concat(references).Select(hit => $"{hit.Place} still has: {hit.Excerpt}"));
    }

    /// <summary>Asserts that no value that had one of the person's markers is left as a hash without a key.</summary>
    public static void HashesGone(StoredData before, StoredData after, MarkedPerson person)
    {
        var hits = after.FindHashes(before.ListValues(person.Prefix).Union(person.Markers));
        NoProblems(hits.Select(hit => $"{hit.Place} still has a hash: {hit.Excerpt}"));
    }

    public static void NoProblems(IEnumerable<string> problems)
    {
        var report = string.Join('\n', problems);
        Assert.True(report.Length == 0, report);
    }

    public static IEnumerable<string> ListMissing(StoredData data, IEnumerable<MarkedPerson> people) =>
        from marker in people.SelectMany(person => person.Markers)
        where !data.Find(marker).Any()
        select $"{marker} is not stored.";

    /// <summary>Returns the tables and grain states of a kind, by their names in <see cref="StoredData"/>.</summary>
    public static IEnumerable<string> ListPlaces(StorageKind kind, bool isPostgres)
    {
        var tables = PersonalDataCatalog
            .Tables.Where(table => table.Kind == kind && (isPostgres || !table.IsUsedOnlyOnPostgres))
            .Select(table => table.Name);
        var states = PersonalDataCatalog
            .GrainStates.Where(state => state.Kind == kind)
            .Select(state => StoredData.GetStatePlace(state.Name));
        return tables.Concat(states);
    }
}
