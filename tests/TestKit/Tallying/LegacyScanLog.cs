using Actors.Storage;
using Actors.Tallying;

namespace Actors.TestKit;

/// <summary>Appends rows to the scan log with the columns and the JSON that version 0.1.0 wrote.</summary>
internal static class LegacyScanLog
{
    private const string Columns =
        "certificate uuid, number int, event_id uuid, campaign text, type int, related_event uuid, reader uuid, "
        + "reader_name text, gate text, offline boolean, reader_time bigint, clock_offset bigint, not_before bigint, "
        + "received_at bigint, time bigint, outcome int, first text, displaced text, visit text";

    /// <param name="first">
    /// The entry that started the current visit, or null if there is none. If the outcome is
    /// <see cref="ScanOutcome.Left"/>, the row ends that visit.
    /// </param>
    public static async Task AppendAsync(
        Tables tables,
        Guid certificate,
        int number,
        Scan scan,
        ScanOutcome outcome,
        Scan? first
    )
    {
        object?[] values =
        [
            certificate,
            number,
            scan.EventId,
            scan.Campaign,
            (int)scan.Type,
            scan.RelatedEventId,
            scan.ReaderId,
            scan.ReaderName,
            scan.Gate,
            scan.Offline,
            ColumnTypes.ToTicks(scan.ReaderTime),
            scan.Offset.Ticks,
            ColumnTypes.ToTicks(scan.NotBefore),
            ColumnTypes.ToTicks(scan.ReceivedAt),
            ColumnTypes.ToTicks(scan.Time),
            (int)outcome,
            first is null ? null : FormatFirst(first),
            null,
            FormatVisit(scan, outcome, first),
        ];
        await tables.ForBatches.InsertAsync(
            new AppendBatch(
                LogPositionCounter.ScanLog,
                LogPositionCounter.GetPositionAt(scan.ReceivedAt),
                "tally_event",
                "id",
                Columns,
                "ON CONFLICT DO NOTHING",
                [values]
            )
            {
                Campaign = scan.Campaign,
            }
        );
    }

    private static string FormatVisit(Scan scan, ScanOutcome outcome, Scan? first)
    {
        var current = $"\"opened_by\":\"{Guid.Empty}\"";
        var closed = "";
        if (first is not null)
        {
            var visit = $"\"opened_by\":\"{first.EventId}\",\"first\":{FormatFirst(first)}";
            if (outcome == ScanOutcome.Left)
            {
                closed = $$"""{{{visit}},"closed_by":"{{scan.EventId}}","closed_at":"{{scan.Time:O}}"}""";
            }
            else
            {
                current = visit;
            }
        }

        return $$"""{{{current}},"displacements":[],"revoked":false,"closed":[{{closed}}],"undone":[]}""";
    }

    private static string FormatFirst(Scan first) =>
        JsonSerializer.Serialize(
            new
            {
                event_id = first.EventId,
                reader_id = first.ReaderId,
                reader_name = first.ReaderName,
                time = first.Time,
            }
        );
}
