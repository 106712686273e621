namespace Actors.Tallying.Tests.Rules;

public sealed class AdmissionReaderZoneTests
{
    private static readonly DateTimeOffset s_movedAt = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly ReaderInfo s_reader = new("fair", "Gate", [], true, false, null, null, Zone: "vip");
    private static readonly ReaderInfo s_roaming = s_reader with { Zones = ["vip", "bar", "stage"] };

    /// <summary>The reader was moved from the main zone to <c>vip</c>. Times are in minutes since the move.</summary>
    [Theory]
    [InlineData(ScanAnswer.Ask, "main", -1, -5, "vip")] // A question is decided for the current zone.
    [InlineData(ScanAnswer.Admitted, "vip", -1, -5, "vip")]
    [InlineData(ScanAnswer.Admitted, "main", 30, -5, "main")] // The phone was offline during the move.
    [InlineData(ScanAnswer.Admitted, "main", 30, 1, "main")] // The phone may not have reloaded its settings.
    [InlineData(ScanAnswer.Admitted, "main", 30, 3, "vip")] // The phone must know of the move.
    [InlineData(ScanAnswer.Admitted, "workshop", 30, -5, "vip")] // The reader never had this zone.
    [InlineData(null, null, -1, -5, "main")] // A client of protocol 1 reports no zone, so the time decides.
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

    /// <summary>The reader has lost <c>stage</c>. The last sync is in minutes since then.</summary>
    [Theory]
    [InlineData(ScanAnswer.Ask, "bar", 3, "bar")]
    [InlineData(ScanAnswer.Admitted, "stage", -5, "stage")]
    [InlineData(ScanAnswer.Admitted, "stage", 3, "vip")]
    [InlineData(ScanAnswer.Ask, "stage", -5, "vip")]
    [InlineData(ScanAnswer.Admitted, "main", -5, "vip")]
    [InlineData(null, null, -5, "vip")]
    public void GetScanZone_SeveralZones_AcceptsThoseThatThePhoneCouldStillHave(
        ScanAnswer? answer,
        string? reportedZone,
        int lastSync,
        string expected
    )
    {
        var reader = ReaderZones.Merge(s_roaming, s_roaming with { Zones = ["vip", "bar"] }, s_movedAt);
        var time = s_movedAt.AddMinutes(30);
        var report = new ScanReport(Guid.NewGuid(), Guid.NewGuid(), time, Answer: answer, Zone: reportedZone);

        Assert.Equal(expected, ReaderZones.GetScanZone(reader, report, time, s_movedAt.AddMinutes(lastSync)));
    }

    [Theory]
    [InlineData(null, null, "vip of vip bar stage")]
    [InlineData("bar", null, "bar of vip bar stage")]
    [InlineData("main", null, "main of main")]
    [InlineData(null, "bar vip", "vip of bar vip")]
    [InlineData(null, "stage bar", "stage of stage bar")]
    [InlineData(null, "vip", "vip of vip")]
    public void Merge_AnyChange_KeepsTheDefaultAmongTheZones(string? zone, string? zones, string expected)
    {
        var changed = ReaderRules.Apply(s_roaming, new ReaderChange(Zone: zone, Zones: zones?.Split(' ')));

        var saved = ReaderZones.Merge(s_roaming, changed, s_movedAt);

        Assert.Equal(expected, $"{saved.ZoneId} of {string.Join(' ', saved.ZoneIds)}");
    }

    [Fact]
    public void Merge_SaveByAClientThatKnowsOneZone_KeepsTheOthers() =>
        Assert.Equal(s_roaming, ReaderZones.Merge(s_roaming, s_reader, s_movedAt));

    [Fact]
    public void Restrict_ZonesChangedAfterTheBackup_GivesNoneBack()
    {
        var later = s_reader with { Zone = "bar", Zones = ["bar", "main"] };

        Assert.Equal(["bar"], ReaderZones.Restrict(s_roaming, later, _ => true, s_movedAt).ZoneIds);
        Assert.Same(s_reader, ReaderZones.Restrict(s_reader, s_reader, _ => true, s_movedAt));
        Assert.Equal(["bar"], ReaderZones.Restrict(s_reader, later, _ => true, s_movedAt).ZoneIds);
        Assert.False(ReaderZones.Restrict(s_reader, later, isZoneRestored: _ => false, s_movedAt).Tally);
    }

    [Fact]
    public void Merge_NewReaderOrSameZone_AddsNoPastZone()
    {
        Assert.Null(ReaderZones.Merge(stored: null, s_reader, s_movedAt).PastZones);
        Assert.Null(ReaderZones.Merge(s_reader, s_reader, s_movedAt).PastZones);
        Assert.Null(ReaderZones.Merge(s_reader, s_reader with { Zone = null }, s_movedAt).PastZones);
    }

    [Fact]
    public void Merge_ManyMoves_KeepsTheNewest()
    {
        var reader = s_reader;
        for (var move = 1; move <= 40; move++)
        {
            reader = ReaderZones.Merge(reader, reader with { Zone = $"zone-{move}" }, s_movedAt);
        }

        Assert.Equal(
            Enumerable.Range(8, 32).Select(move => $"zone-{move}"),
            reader.PastZones!.Select(past => past.Zone)
        );
    }
}
