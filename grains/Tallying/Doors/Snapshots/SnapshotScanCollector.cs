using System.Runtime.InteropServices;

namespace Actors.Tallying.Doors;

/// <summary>Groups log rows by certificate. Names and terms repeat in most rows, so they are kept only once.</summary>
internal sealed class SnapshotScanCollector
{
    private readonly Dictionary<Guid, List<Scan>> _scans = [];
    private readonly Dictionary<Guid, long> _conflictPositions = [];
    private readonly Dictionary<string, EntryTerms> _termsByJson = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);

    public void Add(string campaign, SnapshotScanRow row)
    {
        var scan = new Scan(
            row.EventId,
            row.Reader,
            Intern(row.ReaderName),
            campaign,
            row.Time,
            row.Type,
            row.RelatedEvent,
            Zone: Intern(row.Zone),
            Answer: row.Answer,
            Override: ColumnTypes.FromJsonOrNull<ScanAnswer[]>(row.Waived),
            Terms: row.Terms is null ? null : ParseTerms(row.Terms)
        );
        AddScan(row.Certificate, scan);
        if (ColumnTypes.FromJsonOrNull<ConflictChange>(row.Conflicts) is { Opened.IsEmpty: false })
        {
            AddConflict(row.Certificate, row.Id);
        }
    }

    public SnapshotScans ToScans()
    {
        var newestFirst = _conflictPositions.OrderByDescending(pair => pair.Value).Select(pair => pair.Key);
        return new SnapshotScans(_scans, [.. newestFirst.Take(SnapshotScans.MaxConflicts)]);
    }

    private void AddScan(Guid certificate, Scan scan)
    {
        ref var scans = ref CollectionsMarshal.GetValueRefOrAddDefault(_scans, certificate, out _);
        scans ??= new List<Scan>(capacity: 1);
        scans.Add(scan);
    }

    private void AddConflict(Guid certificate, long position) =>
        _conflictPositions[certificate] = Math.Max(position, _conflictPositions.GetValueOrDefault(certificate));

    private EntryTerms ParseTerms(string json)
    {
        ref var terms = ref CollectionsMarshal.GetValueRefOrAddDefault(_termsByJson, json, out _);
        terms ??= ColumnTypes.FromJson<EntryTerms>(json);
        return terms;
    }

    private string Intern(string name)
    {
        ref var known = ref CollectionsMarshal.GetValueRefOrAddDefault(_names, name, out _);
        known ??= name;
        return known;
    }
}
