namespace Actors.Tallying;

/// <summary>An event or a series in pretix.</summary>
internal sealed record PretixEvent(
    string Slug,
    JsonElement Name,
    DateTimeOffset? DateFrom = null,
    bool HasSubevents = false,
    string Timezone = "UTC"
)
{
    public ShopEvent ToEvent(string language) =>
        new(Slug, PretixJson.Translate(Name, language), DateFrom?.ToUniversalTime(), HasSubevents);

    public DateTimeOffset ToLocalTime(DateTimeOffset time) =>
        TimeZoneInfo.TryFindSystemTimeZoneById(Timezone, out var zone) ? TimeZoneInfo.ConvertTime(time, zone) : time;
}
