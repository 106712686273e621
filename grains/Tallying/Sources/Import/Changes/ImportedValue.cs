namespace Actors.Tallying.Sources;

/// <summary>A value that a row has for a ticket, and the ticket's current value. No value is an empty string.</summary>
/// <param name="Key">The name of the value in the ticket's <see cref="ImportBaselines">baseline</see>.</param>
public sealed record ImportedValue(string Key, LocalizableText Label, string InFile, string Current)
{
    public const string NameKey = "name";
    public const string CategoryKey = "category";
    public const string TypeKey = "type";
    public const string SessionKey = "session";
    public const string StartKey = "start";
    public const string EndKey = "end";
    public const string BlockedKey = ImportBaselineStore.BlockedKey;
    public const string BookingKey = "booking";
    public const string BuyerNameKey = "buyer";
    public const string BuyerEmailKey = "buyerEmail";

    private const string MetadataPrefix = "metadata.";

    /// <summary>Whether the value belongs to the attendee, and so is not passed on by a transfer.</summary>
    public bool DescribesPerson =>
        Key == NameKey || (FindField(Key) is { } pairKey && !TicketKeys.IsReference(pairKey));

    public static string GetMetadataKey(string field) => $"{MetadataPrefix}{field}";

    /// <summary>Reverses <see cref="GetMetadataKey"/>. Returns null for any other key.</summary>
    public static string? FindField(string key) =>
        key.StartsWith(MetadataPrefix, StringComparison.Ordinal) ? key[MetadataPrefix.Length..] : null;

    /// <summary>Formats a limit of validity in local time. An end at midnight is the day that it ends.</summary>
    public static string FormatLimit(DateTimeOffset time, TimeZoneInfo zone, bool isEnd) =>
        isEnd && zone.FindDayEndingAt(time) is { } day
            ? $"{day:yyyy-MM-dd}"
            : $"{zone.ToLocalTime(time):yyyy-MM-dd HH:mm}";

    /// <summary>Formats a value for the preview.</summary>
    public static string Format(string key, string value, TimeZoneInfo zone) =>
        key is StartKey or EndKey && value.Length > 0
            ? FormatLimit(DateTimeOffset.Parse(value, CultureInfo.InvariantCulture), zone, isEnd: key == EndKey)
            : ColumnText.Truncate(value);
}
