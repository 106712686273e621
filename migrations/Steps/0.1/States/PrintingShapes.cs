using static Actors.Migrations.FirstFormat.Shape;

namespace Actors.Migrations.FirstFormat;

/// <summary>The states of print files, quotas, terminals, their QR tokens and pairings.</summary>
internal static class PrintingShapes
{
    private static readonly Shape s_jobState = OneOf(
        "Queued",
        "Taken",
        "Printing",
        "Stopped",
        "Done",
        "Failed",
        "Unknown",
        "Cancelled"
    );

    private static readonly Shape s_options = Record(("Pages", Text), ("Copies", Number), ("TwoSided", Flag));

    private static readonly Shape s_owner = Record(
        ("Id", Number),
        ("Surname", Text),
        ("UnionNumber", Text.OrNull),
        ("StudentNumber", Text.OrNull)
    );

    private static readonly Shape s_file = Record(
        ("Id", Uuid),
        ("Name", Text),
        ("Source", Text),
        ("Owner", s_owner.OrNull),
        ("Options", s_options),
        ("ExpiresAt", Time),
        ("StoredName", Text.OrNull),
        ("Pages", Number),
        ("Bytes", Number),
        ("Terminal", Text.OrNull),
        ("TakenAt", Time.OrNull),
        ("Job", Record(("Job", Uuid), ("Terminal", Text)).OrNull)
    );

    private static readonly Shape s_shownToken = Record(
        ("Text", Text),
        ("ShownUntil", Time),
        ("GoodUntil", Time),
        ("IsClaim", Flag)
    );

    private static readonly Shape s_progress = Record(
        ("State", s_jobState),
        ("Sheet", Number.OrNull),
        ("Of", Number.OrNull),
        ("Reason", Text.OrNull)
    );

    private static readonly Shape s_queuedFile = Record(
        ("File", Uuid),
        ("Pin", Text),
        ("StoredName", Text),
        ("Options", s_options),
        ("Sheets", Number),
        ("Owner", Number.OrNull),
        ("Print", Uuid),
        ("Name", Text)
    );

    private static readonly Shape s_queuedItem = Record(
        ("Item", Record(("Id", Uuid), ("Files", ListOf(s_queuedFile)), ("Command", OneOf("Update", "Reboot").OrNull))),
        ("QueuedAt", Time),
        ("TakenAt", Time.OrNull),
        ("Fetched", ListOf(Uuid)),
        ("Progress", s_progress),
        ("IsPlain", Flag)
    );

    private static readonly Shape s_endedJob = Record(
        ("Id", Uuid),
        ("Files", Number),
        ("Sheets", Number),
        ("Progress", s_progress),
        ("QueuedAt", Time)
    );

    public static Shape File { get; } = Record(("File", s_file.OrNull));

    public static Shape Quota { get; } =
        Record(("Held", ListOf(Record(("Print", Uuid), ("Sheets", Number), ("Until", Time)))));

    public static Shape Terminal { get; } =
        Record(
            ("Tokens", ListOf(s_shownToken)),
            ("Items", ListOf(s_queuedItem)),
            ("Ended", ListOf(s_endedJob)),
            ("SeenAt", Time.OrNull),
            ("Spare", s_shownToken.OrNull),
            ("IsRemoved", Flag)
        );

    public static Shape QrToken { get; } = Record(("Terminal", Text), ("Until", Time));

    public static Shape Pairing { get; } = Record(("Kiosk", Text), ("Until", Time), ("Name", Text.OrNull));
}
