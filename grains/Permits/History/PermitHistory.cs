namespace Actors.Permits;

/// <summary>Where a permit's history is stored, and which of its entries are the holder's.</summary>
public static class PermitHistory
{
    public static string GetRecord(string key) => $"permit:{key}";

    /// <summary>Returns the entries since the present holder got the permit.</summary>
    internal static List<HistoryEntry> SelectHolders(StoredDossier stored, ImmutableArray<HistoryEntry> entries)
    {
        var own = entries.Where(entry => !(entry.At < stored.TransferredAt)).ToList();
        var transfer = own.FindLastIndex(entry => entry.Kind is PermitChangeKinds.HolderChanged);
        return own[Math.Max(transfer, 0)..];
    }
}
