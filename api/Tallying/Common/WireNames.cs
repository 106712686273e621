namespace Actors.Api.Tallying.Common;

/// <summary>
/// Converts the tallying enums to and from the strings used in JSON. These strings must never change.
/// </summary>
internal static class WireNames
{
    private static readonly string[] s_answers =
    [
        "ask",
        "admitted",
        "left",
        "absent",
        "unconfirmed",
        "revoked",
        "blocked",
        "expired",
        "early",
        "wrong-type",
        "wrong-time",
        "closed",
        "duplicate",
        "full",
        "declined",
        "unknown",
        "foreign",
        "forged",
        "direction",
    ];

    private static readonly string[] s_policies =
    [
        "afterExit",
        "once",
        "limited",
        "daily",
        "unlimited",
        "weekly",
        "monthly",
    ];
    private static readonly string[] s_types =
    [
        "",
        "seen",
        "reorder",
        "exit",
        "undo",
        "refused",
        "revoked",
        "resolve",
        "amend",
    ];
    private static readonly string[] s_directions = ["entry", "exit", "both"];

    public static string Format(TallyEventType type) => s_types[(int)type];

    public static string Format(ReaderDirection direction) => s_directions[(int)direction];

    public static string Format(NameSearch search) =>
        search switch
        {
            NameSearch.Offline => "offline",
            NameSearch.Online => "online",
            _ => "none",
        };

    public static string Format(ScanAnswer answer) => s_answers[(int)answer];

    public static string Format(EntryPolicy policy) => s_policies[(int)policy];

    public static string? FormatWeekday(DayOfWeek? day) => day?.ToString().ToLowerInvariant();

    public static string? FormatOrNull(ScanAnswer? answer) => answer is { } given ? Format(given) : null;

    /// <summary>Parses an answer. Returns null for a missing or unknown name.</summary>
    public static ScanAnswer? ParseAnswer(string? name)
    {
        var index = Array.IndexOf(s_answers, name);
        return index >= 0 ? (ScanAnswer)index : null;
    }

    /// <summary>Parses a JSON string as an answer, without allocating. Returns null for any other value.</summary>
    public static ScanAnswer? ReadAnswer(JsonElement value)
    {
        if (value.ValueKind != JsonValueKind.String)
        {
            return null;
        }

        for (var index = 0; index < s_answers.Length; index++)
        {
            if (value.ValueEquals(s_answers[index]))
            {
                return (ScanAnswer)index;
            }
        }

        return null;
    }

    /// <summary>Parses a policy. Returns null for a missing or unknown name.</summary>
    public static EntryPolicy? ParsePolicy(string? name)
    {
        var index = Array.IndexOf(s_policies, name);
        return index >= 0 ? (EntryPolicy)index : null;
    }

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
