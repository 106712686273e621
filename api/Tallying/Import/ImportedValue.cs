namespace Actors.Api.Tallying;

/// <summary>A value that a row has for a ticket, and the ticket's current value. No value is an empty string.</summary>
/// <param name="Key">The name of the value in the ticket's <see cref="ImportBaselines">baseline</see>.</param>
internal sealed record ImportedValue(string Key, LocalizableText Label, string InFile, string Current)
{
    public const string NameKey = "name";
    public const string CategoryKey = "category";
    public const string TypeKey = "type";
    public const string StartKey = "start";
    public const string EndKey = "end";
    public const string BlockedKey = "blocked";
    public const string BookingKey = "booking";
    public const string BuyerNameKey = "buyer";
    public const string BuyerEmailKey = "buyerEmail";

    private const string MetadataPrefix = "metadata.";

    /// <summary>Whether the value belongs to the attendee, and so is not passed on by a transfer.</summary>
    public bool DescribesPerson =>
        Key == NameKey
        || (Key.StartsWith(MetadataPrefix, StringComparison.Ordinal) && Key != GetMetadataKey(Attendee.ReferenceField));

    public static string GetMetadataKey(string field) => $"{MetadataPrefix}{field}";
}
