namespace Actors.ApiKit;

/// <summary>Creates sample rows of the scan log.</summary>
internal static class SampleScanLogRows
{
    private static readonly DateTimeOffset s_start = new(2026, 11, 22, 9, 0, 0, TimeSpan.Zero);

    /// <summary>Creates a row with its optional fields set.</summary>
    public static TallyRow Create(
        Guid? certificate = null,
        int? number = 1,
        string campaign = "expo",
        Guid? eventId = null,
        Guid? reader = null
    )
    {
        var first = new FirstScan(
            eventId ?? Guid.NewGuid(),
            reader ?? Guid.NewGuid(),
            "Porte 1 – \"entrée\"",
            s_start.AddTicks(7)
        );
        var scan = new Scan(
            first.EventId,
            first.ReaderId,
            first.ReaderName,
            campaign,
            first.Time,
            TallyEventType.Exit,
            Guid.NewGuid(),
            s_start.AddSeconds(3).AddTicks(1),
            TimeSpan.FromTicks(-30_000_001),
            s_start.AddMinutes(1),
            s_start.AddHours(-1),
            Offline: true,
            "Entrée été",
            Zone: Zone.MainId,
            Answer: ScanAnswer.Left
        );
        var entry = new Passage(first.EventId, first.Time, first.ReaderId, first.ReaderName, s_start.AddDays(1));
        return new TallyRow(
            certificate ?? Guid.NewGuid(),
            number,
            scan,
            new ScanDecision(ScanEffect.CheckedOut, first, Displaced: null),
            new AdmissionState([new ZoneVisit(Zone.MainId, Entries: 1, LastEntry: entry)])
        );
    }

    /// <summary>Serializes a row, so that rows can be compared by value.</summary>
    public static string ToJson(TallyRow? row) => System.Text.Json.JsonSerializer.Serialize(row);
}
