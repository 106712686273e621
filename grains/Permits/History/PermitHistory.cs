namespace Actors.Permits;

/// <summary>Where a permit's history is stored, and what a change does to its earlier entries.</summary>
public static class PermitHistory
{
    public static string GetRecord(string key) => $"permit:{key}";

    /// <summary>Returns the statements that go with the write of a dossier.</summary>
    internal static IEnumerable<SqlStatement> Write(
        Dossier record,
        IEnumerable<HistoryEntry> entries,
        SqlStatement onlyIf
    )
    {
        var history = GetRecord(record.Key);
        foreach (var entry in entries)
        {
            if (entry.Kind is PermitChangeKinds.HolderChanged)
            {
                yield return HistoryStatements.RemoveReasons(history, onlyIf);
            }

            yield return HistoryStatements.Add(history, entry, onlyIf);
            if (entry.Kind is PermitChangeKinds.Detached && record.IsPermitMoved)
            {
                yield return HistoryStatements.Move(history, GetRecord(EnteredCopies.FindKey(record)!), onlyIf);
            }
        }
    }

    /// <summary>Returns the entries since the present holder got the permit.</summary>
    internal static List<HistoryEntry> SelectHolders(StoredDossier stored, ImmutableArray<HistoryEntry> entries)
    {
        var own = entries.Where(entry => !(entry.At < stored.TransferredAt)).ToList();
        var transfer = own.FindLastIndex(entry => entry.Kind is PermitChangeKinds.HolderChanged);
        return own[Math.Max(transfer, 0)..];
    }
}
