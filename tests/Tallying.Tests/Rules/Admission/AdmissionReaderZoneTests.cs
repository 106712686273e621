namespace Actors.Tallying.Tests.Rules;

public sealed class AdmissionReaderZoneTests
{
    private static readonly DateTimeOffset s_movedAt = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly ReaderInfo s_reader = new("fair", "Gate", [], true, false, null, null, Zone: "vip");

    /// <summary>The reader was moved from the main zone to <c>vip</c>. Times are in minutes since the move.</summary>
    [Theory]
    [InlineData(ScanAnswer.Ask, "main", -1, -5, "vip")] // A question is decided for the current zone.
    [InlineData(ScanAnswer.Admitted, "vip", -1, -5, "vip")]
    [InlineData(ScanAnswer.Admitted, "main", 30, -5, "main")] // The phone was offline during the move.
    [InlineData(ScanAnswer.Admitted, "main", 30, 1, "main")] // The phone may not have reloaded its settings.
    [InlineData(ScanAnswer.Admitted, "main", 30, 3, "vip")] // The phone must know of the move.
    [InlineData(ScanAnswer.Admitted, "workshop", 30, -5, "vip")] // The reader never had this zone.
    [InlineData(null, null, -1, -5, "main")] // An older client reports no zone, so the time decides.
    [InlineData(null, null, 1, -5, "vip")]
    public void GetScanZone_MovedReader_AcceptsOnlyAZoneThatThePhoneCouldStillHave(
        ScanAnswer? answer,
        string? reportedZone,
        int scannedAt,
        int lastSync,
        string expected
    )
    {
        var reader = s_reader with { PastZones = [new PastZone(Zone.MainId, s_movedAt)] };
        var time = s_movedAt.AddMinutes(scannedAt);
        var report = new ScanReport(Guid.NewGuid(), Guid.NewGuid(), time, Answer: answer, Zone: reportedZone);

        Assert.Equal(expected, ReaderZones.GetScanZone(reader, report, time, s_movedAt.AddMinutes(lastSync)));
    }

    [Fact]
    public void GetScanZone_ReaderThatNeverMoved_IgnoresTheReportedZone()
    {
        var report = new ScanReport(
            Guid.NewGuid(),
            Guid.NewGuid(),
            s_movedAt,
            Answer: ScanAnswer.Admitted,
            Zone: "main"
        );

        Assert.Equal("vip", ReaderZones.GetScanZone(s_reader, report, s_movedAt, lastSync: null));
    }

    [Fact]
    public void GetPastZonesAfterSave_NewReaderOrSameZone_AddsNothing()
    {
        Assert.Null(ReaderZones.GetPastZonesAfterSave(stored: null, "vip", s_movedAt));
        Assert.Null(ReaderZones.GetPastZonesAfterSave(s_reader, "vip", s_movedAt));
        Assert.Null(ReaderZones.GetPastZonesAfterSave(s_reader, zone: null, s_movedAt));
    }

    [Fact]
    public void GetPastZonesAfterSave_ManyMoves_KeepsTheNewest()
    {
        var reader = s_reader;
        for (var move = 1; move <= 40; move++)
        {
            var zone = $"zone-{move}";
            reader = reader with
            {
                Zone = zone,
                PastZones = ReaderZones.GetPastZonesAfterSave(reader, zone, s_movedAt),
            };
        }

        Assert.Equal(
            Enumerable.Range(8, 32).Select(move => $"zone-{move}"),
            reader.PastZones!.Select(past => past.Zone)
        );
    }
}
