using static Actors.Migrations.FirstFormat.Shape;

namespace Actors.Migrations.FirstFormat;

/// <summary>The states of campaigns, readers and certificates.</summary>
internal static class TallyingShapes
{
    private static readonly Shape s_pairs = ListOf(Record(("Key", Text), ("Value", Text)));

    private static readonly Shape s_entry = Record(
        ("EventId", Uuid),
        ("ReaderId", Uuid),
        ("ReaderName", Text),
        ("Time", Time)
    );

    private static readonly Shape s_signingKey = Record(
        ("PrivateKey", Base64),
        ("KeyId", Text),
        ("X", Text),
        ("Y", Text),
        ("CreatedAt", Time)
    );

    private static readonly Shape s_readerCount = Record(
        ("ReaderId", Uuid),
        ("ReaderName", Text),
        ("Seen", Number),
        ("First", Number),
        ("LastReceivedAt", Time)
    );

    private static readonly Shape s_quarterCount = Record(
        ("Start", Time),
        ("Seen", Number),
        ("Entries", Number),
        ("Exits", Number),
        ("Refused", Number)
    );

    public static Shape Campaign { get; } =
        Record(("Name", Text), ("Keys", ListOf(s_signingKey)), ("Capacity", Number.OrNull));

    public static Shape Counts { get; } =
        Record(
            ("Cursor", Number),
            ("Seen", Number),
            ("Reordered", Number),
            ("Entries", Number),
            ("Exits", Number),
            ("Outcomes", ListOf(Record(("Outcome", OneOf(Enum.GetNames<Outcome>())), ("Count", Number)))),
            ("Readers", ListOf(s_readerCount)),
            ("Hours", ListOf(Record(("Start", Time), ("Seen", Number), ("First", Number)))),
            ("Gates", ListOf(Record(("Gate", Text), ("Entries", Number), ("Exits", Number)))),
            ("Quarters", ListOf(s_quarterCount))
        );

    public static Shape Reader { get; } =
        Record(
            ("Campaign", Text),
            ("Name", Text),
            ("ReadableMetadata", ListOf(Text)),
            ("Tally", Flag),
            ("OfflineRoster", Flag),
            ("ValidityStart", Time.OrNull),
            ("ValidityEnd", Time.OrNull),
            ("Gate", Text.OrNull),
            ("Direction", OneOf("Entry", "Exit", "Both")),
            ("FollowsCampaign", Flag)
        );

    public static Shape Certificate { get; } =
        Record(
            ("Campaign", Text),
            ("Data", s_pairs),
            ("Metadata", s_pairs),
            ("ValidityStart", Time.OrNull),
            ("ValidityEnd", Time.OrNull),
            ("Version", Number),
            ("Revoked", Flag),
            ("QrText", Text)
        );

    /// <summary>Has the members of <see cref="Visit"/>.</summary>
    public static Shape Stay { get; } =
        Record(
            ("OpenedBy", Uuid),
            ("First", s_entry.OrNull),
            ("Displacements", ListOf(Record(("Winner", Uuid), ("Displaced", s_entry)))),
            ("Revoked", Flag),
            ("Closed", ListOf(Record(("OpenedBy", Uuid), ("First", s_entry), ("ClosedBy", Uuid), ("ClosedAt", Time)))),
            ("Undone", ListOf(Record(("EventId", Uuid), ("Outcome", Number))))
        );
}
