namespace Actors.Tallying.Events;

/// <summary>
/// The last event that checked each attendee in or out of a zone, among the rows of a <see cref="LogTail"/>.
/// </summary>
internal sealed class CheckInIndex
{
    private readonly Dictionary<(Guid Certificate, string Zone), TallyEvent> _lastChanges = [];
    private int _rowCount;

    /// <summary>Adds the rows that were appended to the list since the previous call.</summary>
    public void CatchUp(List<LogTailRow> rows)
    {
        foreach (var change in rows.Skip(_rowCount).SelectMany(row => row.Events).Where(IsChange))
        {
            _lastChanges[(change.CertificateId, change.ZoneId)] = change;
        }

        _rowCount = rows.Count;
    }

    /// <summary>
    /// Returns the scan that checked the attendee in, or null if there is none or the attendee has left.
    /// </summary>
    /// <param name="laterRows">Rows that follow the indexed ones, in any order.</param>
    public FirstScan? Find(Guid certificate, string zone, IEnumerable<LogTailRow> laterRows)
    {
        var later = laterRows
            .Where(row => row.Events[0].CertificateId == certificate)
            .OrderBy(row => row.Position)
            .SelectMany(row => row.Events)
            .LastOrDefault(logged => logged.ZoneId == zone && IsChange(logged));
        var last = later ?? _lastChanges.GetValueOrDefault((certificate, zone));
        return last is not null && IsCheckIn(last)
            ? new FirstScan(last.WinnerEventId ?? last.EventId, last.ReaderId, last.ReaderName, last.Time)
            : null;
    }

    private static bool IsCheckIn(TallyEvent logged) =>
        logged is { Type: TallyEventType.Seen, Effect: ScanEffect.CheckedIn } or { Type: TallyEventType.Reorder };

    private static bool IsChange(TallyEvent logged) =>
        IsCheckIn(logged) || logged.Effect is ScanEffect.CheckedOut or ScanEffect.CheckInUndone;
}
