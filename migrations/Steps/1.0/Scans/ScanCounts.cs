using System.Runtime.InteropServices;

namespace Actors.Migrations.Scans;

/// <summary>What scans add to the counts of the main zone.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ScanCounts(int Entries, int Exits, int Inside)
{
    public static ScanCounts operator +(ScanCounts left, ScanCounts right) =>
        new(left.Entries + right.Entries, left.Exits + right.Exits, left.Inside + right.Inside);

    public static ScanCounts operator -(ScanCounts left, ScanCounts right) =>
        new(left.Entries - right.Entries, left.Exits - right.Exits, left.Inside - right.Inside);

    /// <summary>Returns the value of the column <c>counts</c>.</summary>
    public CountChange? ToChange() =>
        this == default ? null : new(LoggedScan.MainZone, Entries, Exits, Inside == 0 ? [] : [new InsideCount(Inside)]);
}
