namespace Actors.Api.Tallying;

/// <summary>
/// Converts the tallying enums to and from the strings used in JSON. These strings must never change.
/// </summary>
internal static class WireNames
{
    private static readonly string[] s_outcomes =
    [
        "unconfirmed",
        "first",
        "duplicate",
        "unknown",
        "foreign",
        "expired",
        "early",
        "revoked",
        "left",
        "absent",
        "undone",
        "reinstated",
        "unchanged",
        "forged",
        "resolved",
    ];

    private static readonly string[] s_types = ["", "seen", "reorder", "exit", "undo", "refused", "revoked", "resolve"];
    private static readonly string[] s_directions = ["entry", "exit", "both"];

    public static string Format(ScanOutcome outcome) => s_outcomes[(int)outcome];

    public static string Format(TallyEventType type) => s_types[(int)type];

    public static string Format(ReaderDirection direction) => s_directions[(int)direction];

    /// <summary>Parses a direction. Returns <c>Entry</c> for a missing name and null for an unknown one.</summary>
    public static ReaderDirection? ParseDirection(string? name)
    {
        if (string.IsNullOrEmpty(name))
        {
            return ReaderDirection.Entry;
        }

        var index = Array.IndexOf(s_directions, name);
        return index >= 0 ? (ReaderDirection)index : null;
    }
}
