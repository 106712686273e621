namespace Actors.Api.Tallying.Sources;

/// <summary>A later end for a series of sessions.</summary>
/// <param name="LastDay">The last day on which a session may begin, in the campaign's time zone.</param>
/// <param name="Except">The dates to leave out.</param>
/// <param name="Places">The places of each new session. If it is omitted, the series keeps its number.</param>
/// <param name="Unlimited">Removes the limit of places, unless <c>places</c> is set.</param>
public sealed record ExtendSeriesRequest(
    DateOnly LastDay,
    DateOnly[]? Except = null,
    int? Places = null,
    bool Unlimited = false
);
