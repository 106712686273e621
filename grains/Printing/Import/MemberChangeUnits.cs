namespace Actors.Printing;

/// <summary>Splits an import into transactions, between which every number still has a single holder.</summary>
/// <remarks>Only student numbers pass between members, because a row is about the holder of its union number.</remarks>
internal static class MemberChangeUnits
{
    /// <summary>Sets <see cref="MemberChange.Unit"/>, and orders the changes by it.</summary>
    public static List<MemberChange> Assign(IReadOnlyList<MemberChange> changes)
    {
        var givers = changes
            .Where(change => change.Old?.StudentNumber is { } number && number != change.New?.StudentNumber)
            .ToLookup(change => change.Old?.StudentNumber, StringComparer.Ordinal);
        var takers = changes
            .Where(change => givers.Contains(change.New?.StudentNumber))
            .ToLookup(change => change.New?.StudentNumber, StringComparer.Ordinal);
        var seen = new HashSet<MemberChange>(ReferenceEqualityComparer.Instance);
        var assigned = new List<MemberChange>(changes.Count);
        var pending = new Queue<MemberChange>();
        foreach (var (unit, first) in changes.Index())
        {
            if (!givers.Contains(first.Old?.StudentNumber) && !givers.Contains(first.New?.StudentNumber))
            {
                assigned.Add(first with { Unit = unit });
                continue;
            }

            Visit([first]);
            while (pending.TryDequeue(out var change))
            {
                assigned.Add(change with { Unit = unit });
                Visit(change.New?.StudentNumber is { } taken ? givers[taken] : []);
                Visit(change.Old?.StudentNumber is { } given ? takers[given] : []);
            }
        }

        return assigned;

        void Visit(IEnumerable<MemberChange> linked)
        {
            foreach (var change in linked.Where(seen.Add))
            {
                pending.Enqueue(change);
            }
        }
    }

    /// <summary>Returns batches that exceed <paramref name="size"/> only to complete their last unit.</summary>
    public static IEnumerable<List<MemberChange>> Batch(IEnumerable<MemberChange> changes, int size)
    {
        var batch = new List<MemberChange>();
        foreach (var change in changes)
        {
            if (batch.Count >= size && change.Unit != batch[^1].Unit)
            {
                yield return batch;
                batch = [];
            }

            batch.Add(change);
        }

        if (batch.Count > 0)
        {
            yield return batch;
        }
    }
}
