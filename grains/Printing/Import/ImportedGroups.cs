namespace Actors.Printing;

/// <summary>Finds the groups that a file names, and gives negative IDs to those that the import will create.</summary>
internal sealed class ImportedGroups
{
    private readonly Dictionary<string, GroupName> _byKey = new(StringComparer.Ordinal);
    private readonly Dictionary<long, GroupName> _byId;
    private readonly Dictionary<long, GroupName> _named = [];
    private int _count;

    public ImportedGroups(IEnumerable<GroupName> known)
    {
        _byId = known.Where(group => !group.IsRemoved).ToDictionary(group => group.Id);
        _count = _byId.Count;

        // Staff may have renamed a group that the file still knows by a code. A present name comes first.
        foreach (var group in _byId.Values)
        {
            _byKey[group.NameKey!] = group;
            _byKey.TryAdd(group.ImportedKey ?? group.NameKey!, group);
        }
    }

    /// <summary>The groups that <see cref="GetId"/> has returned, each with the key by which it was found.</summary>
    public IReadOnlyList<GroupName> Named => [.. _named.Values];

    /// <summary>Returns the ID of the group with this name, or null if it would be one group too many.</summary>
    public long? GetId(string name)
    {
        var key = GroupName.GetKey(name);
        if (!_byKey.TryGetValue(key, out var group))
        {
            if (_count >= MemberGroupStore.MaxGroups)
            {
                return null;
            }

            _count++;
            group = new GroupName(-_count, GroupName.Tidy(name), key, key);
            _byKey.Add(key, group);
            _byId.Add(group.Id, group);
        }

        // A file that uses both names of a renamed group must still find it by the former one next time.
        if (!_named.ContainsKey(group.Id) || key != group.NameKey)
        {
            _named[group.Id] = group with { ImportedKey = key };
        }

        return group.Id;
    }

    public string GetName(long? id) => id is { } known && _byId.TryGetValue(known, out var group) ? group.Name : "";
}
