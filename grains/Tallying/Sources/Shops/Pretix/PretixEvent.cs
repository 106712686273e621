namespace Actors.Tallying.Sources;

/// <summary>Reads an event or a series in pretix.</summary>
internal sealed class PretixEvent(PretixValue json)
{
    public bool IsSeries => json["has_subevents"].IsTrue;

    /// <summary>Returns null if the event has no usable slug.</summary>
    public ShopEvent? ToEvent(string language) =>
        json["slug"].Text is { Length: > 0 and <= ColumnText.MaxLength } slug
            ? new(slug, json["name"].Translate(language), json["date_from"].Time, IsSeries)
            : null;

    public DateTimeOffset ToLocalTime(DateTimeOffset time) =>
        json["timezone"].Text is { } zone && TimeZones.IsIanaId(zone)
            ? TimeZoneInfo.ConvertTime(time, TimeZones.Find(zone))
            : time;
}
