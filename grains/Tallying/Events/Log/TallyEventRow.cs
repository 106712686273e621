namespace Actors.Tallying.Events;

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

    public required string? Actor { get; init; }

    public required string? Gate { get; init; }

    public required bool Offline { get; init; }

    public required DateTimeOffset ReaderTime { get; init; }

    public required long ClockOffset { get; init; }

    public required DateTimeOffset? NotBefore { get; init; }

    public required DateTimeOffset ReceivedAt { get; init; }

    public required DateTimeOffset Time { get; init; }

    public required ScanEffect Effect { get; init; }

    public required string? First { get; init; }

    public required string? Displaced { get; init; }

    public required string Zone { get; init; }

    public required ScanAnswer? Answer { get; init; }

    public required string? Terms { get; init; }

    public required string? Waived { get; init; }

    public required string? State { get; init; }

    public required string? Counts { get; init; }

    public required string? Conflicts { get; init; }

    public required Guid? SessionId { get; init; }

    public Scan ToScan() =>
        new(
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
            Gate,
            EntryOnly: false,
            Zone,
            Answer,
            ColumnTypes.FromJsonOrNull<ScanAnswer[]>(Waived),
            ColumnTypes.FromJsonOrNull<EntryTerms>(Terms),
            SessionId: SessionId
        );

    public TallyRow ToTallyRow() =>
        new(Certificate, Number, ToScan(), ToDecision(), ColumnTypes.FromJsonOrNull<AdmissionState>(State), Id)
        {
            Counts = ToCounts(),
            Conflicts = ColumnTypes.FromJsonOrNull<ConflictChange>(Conflicts),
            Actor = ColumnTypes.FromJsonOrNull<Actor>(Actor),
        };

    /// <summary>Returns the row's events, without parsing the columns that they do not need.</summary>
    public IEnumerable<TallyEvent> ToEvents() =>
        new TallyRow(Certificate, Number, ToScan(), ToDecision(), State: null, Id) { Counts = ToCounts() }.ToEvents();

    private CountChange? ToCounts() => ColumnTypes.FromJsonOrNull<CountChange>(Counts);

    private ScanDecision ToDecision() =>
        new(Effect, ColumnTypes.FromJsonOrNull<FirstScan>(First), ColumnTypes.FromJsonOrNull<FirstScan>(Displaced));
}
