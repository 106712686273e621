namespace Actors.Tallying;

/// <summary>The rule from which sessions were added, and from which more can be added.</summary>
/// <param name="LastOriginal">
/// The <see cref="RepeatDate.Original"/> of the last date that the series got. An extension begins after it, whatever
/// has become of that session.
/// </param>
/// <param name="Places">The places of a new session, or null for no limit.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.session-series")]
public sealed record SessionSeries(Guid Id, RepeatRule Rule, DateTime LastOriginal, int? Places);

/// <summary>A session that is to be added.</summary>
/// <param name="OriginalStart">For the copy of a moved session, the start that its series gave it.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.new-session")]
public sealed record NewSession(
    TimeWindow Times,
    int? Places,
    DateTimeOffset? OriginalStart = null,
    bool IsEdited = false
);
