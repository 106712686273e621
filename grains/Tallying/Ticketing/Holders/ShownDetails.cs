namespace Actors.Tallying.Ticketing;

/// <summary>The metadata that the desk or a reader shows beside a name, and by which it finds attendees.</summary>
/// <remarks>
/// It never includes a holder's email address or ticket number. These prove who an attendee is, so they match only as
/// a whole, and phones do not store them.
/// </remarks>
public sealed record ShownDetails
{
    public ShownDetails(IEnumerable<string> keys) =>
        Keys = [.. keys.Where(CanInclude).Distinct().Order(StringComparer.Ordinal)];

    public static ShownDetails None { get; } = new([]);

    public ImmutableArray<string> Keys { get; }

    public bool IsEmpty => Keys.IsEmpty;

    /// <summary>Returns a campaign's choice, which applies to its desk and is the limit for its readers.</summary>
    public static ShownDetails For(DoorSettings? doors)
    {
        var readable = doors?.ReadableMetadata ?? [HolderKeys.Company];
        return doors?.SharesMetadata switch
        {
            true => new(readable),
            false => None,
            null => new(readable.Where(key => key == HolderKeys.Company)),
        };
    }

    public static ShownDetails For(ReaderInfo reader, DoorSettings? doors) =>
        reader.FollowsCampaign ? For(doors) : new(For(doors).Keys.Intersect(reader.ReadableMetadata));

    /// <summary>Returns the details that sign-up answers can fill. The default choice shows none.</summary>
    public static ShownDetails ForAnswers(DoorSettings? doors) => doors?.SharesMetadata is true ? For(doors) : None;

    /// <summary>Returns the key under which staff choose a question, which can be longer than a key.</summary>
    public static string GetQuestionKey(string question)
    {
        if (question.Length <= CertificateLimits.MaxKeyLength)
        {
            return question;
        }

        var start = question[..(CertificateLimits.MaxKeyLength - 1)];
        return char.IsHighSurrogate(start[^1]) ? $"{start[..^1]}…" : $"{start}…";
    }

    /// <summary>As in the export, a question shares the column of that name, whatever its case.</summary>
    public static bool IsKeyOf(string question, string key) =>
        GetQuestionKey(question).Equals(key, StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the settings of a backup without the details that later settings have hidden.</summary>
    public static DoorSettings KeepHidden(DoorSettings restored, DoorSettings later)
    {
        var hidden = For(restored).Keys.Except(For(later).Keys).ToList();
        if (hidden.Count == 0)
        {
            return restored;
        }

        return restored.ReadableMetadata is { } readable
            ? restored with
            {
                ReadableMetadata = [.. readable.Except(hidden)],
            }
            : restored with
            {
                SharesMetadata = false,
            };
    }

    public static bool CanInclude(string key) => key != HolderKeys.Email && !TicketKeys.IsReference(key);

    public bool IncludesQuestion(string question) => Keys.Any(key => IsKeyOf(question, key));

    /// <summary>Returns the shown pairs. Long values are cut, because a phone stores those of every ticket.</summary>
    public ImmutableArray<TextPair> SelectFrom(ImmutableArray<TextPair> metadata) =>
        [
            .. metadata
                .Where(pair => Keys.Contains(pair.Key) && !string.IsNullOrWhiteSpace(pair.Value))
                .Where(pair => HolderKeys.GetField(pair) is not HolderField.Email)
                .Select(pair => new TextPair(pair.Key, ColumnText.Truncate(pair.Value))),
        ];

    public bool Equals(ShownDetails? other) => other is not null && Keys.SequenceEqual(other.Keys);

    public override int GetHashCode() => Keys.Length;
}
