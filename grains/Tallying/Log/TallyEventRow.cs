namespace Actors.Tallying;

/// <summary>The columns in <see cref="TallyLog.Columns"/>, and the log position (<c>id</c>).</summary>
internal record TallyEventRow
{
    public required long Id { get; init; }

    public required Guid Certificate { get; init; }

    public required int? Number { get; init; }

    public required Guid EventId { get; init; }

    public required string Campaign { get; init; }

    public required TallyEventType Type { get; init; }

    public required Guid? RelatedEvent { get; init; }

    public required Guid Reader { get; init; }

    public required string ReaderName { get; init; }

    public required string? Gate { get; init; }

    public required bool Offline { get; init; }

    public required DateTimeOffset ReaderTime { get; init; }

    public required long ClockOffset { get; init; }

    public required DateTimeOffset? NotBefore { get; init; }

    public required DateTimeOffset ReceivedAt { get; init; }

    public required DateTimeOffset Time { get; init; }

    public required ScanOutcome Outcome { get; init; }

    public required string? First { get; init; }

    public required string? Displaced { get; init; }

    public required string? Visit { get; init; }

    public TallyRow ToTallyRow()
    {
        var scan = new Scan(
            EventId,
            Reader,
            ReaderName,
            Campaign,
            Time,
            Type,
            RelatedEvent,
            ReaderTime,
            TimeSpan.FromTicks(ClockOffset),
            ReceivedAt,
            NotBefore,
            Offline,
            Gate
        );
        var decision = new ScanDecision(
            Outcome,
            ColumnTypes.FromJsonOrNull<FirstScan>(First),
            ColumnTypes.FromJsonOrNull<FirstScan>(Displaced)
        );
        return new TallyRow(Certificate, Number, scan, decision, ColumnTypes.FromJsonOrNull<VisitState>(Visit), Id);
    }
}
