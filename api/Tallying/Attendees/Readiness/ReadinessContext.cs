namespace Actors.Api.Tallying.Attendees;

/// <summary>The campaign that an <see cref="IReadinessSource"/> checks. The caller may read it.</summary>
/// <param name="Version">A number that changes with any certificate, for use in cache keys.</param>
internal sealed record ReadinessContext(
    Caller Caller,
    CampaignInfo Campaign,
    AdmissionForecast Forecast,
    long Version,
    Language Language
)
{
    /// <summary>How long to cache a result whose key includes <see cref="Version"/>.</summary>
    public static readonly TimeSpan CacheLifetime = TimeSpan.FromMinutes(1);
}
