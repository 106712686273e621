namespace Actors.Printing;

/// <summary>Finds the members whose surnames may be a slip from another.</summary>
/// <remarks>
/// A surname has a key for each letter, so a lookup with a list per key would take a kilobyte per member.
/// </remarks>
internal sealed class SurnameSlips
{
    private readonly IReadOnlyList<PrintOwner> _members;

    /// <summary>The pairs of a key and the index of a member who has it, in ascending order.</summary>
    private readonly List<(int Key, int Index)> _entries;

    public SurnameSlips(IReadOnlyList<PrintOwner> members)
    {
        _members = members;
        _entries =
        [
            .. members.SelectMany((member, index) => Likeness.ListSlipKeys(member.Surname).Select(key => (key, index))),
        ];
        _entries.Sort();
    }

    public IEnumerable<PrintOwner> List(string surname)
    {
        foreach (var key in Likeness.ListSlipKeys(surname))
        {
            var first = ~_entries.BinarySearch((key, -1));
            for (var position = first; position < _entries.Count && _entries[position].Key == key; position++)
            {
                yield return _members[_entries[position].Index];
            }
        }
    }
}
