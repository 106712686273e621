namespace Actors.Tallying.Events;

/// <summary>Converts <c>tally_campaign_details.details</c>, whose format differs from other JSON columns.</summary>
internal static class EventDetailsColumn
{
    private static readonly JsonStateSerializer s_serializer = new();

    public static string Format(EventDetails details) => s_serializer.Serialize(details).ToString();

    public static EventDetails? Parse(string? json) =>
        json is null ? null : s_serializer.Deserialize<EventDetails>(BinaryData.FromString(json));
}
