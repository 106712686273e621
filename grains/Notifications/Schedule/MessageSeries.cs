namespace Actors.Notifications;

/// <summary>What an extension of a repeated message continues.</summary>
/// <param name="Content">That of a date that is no exception, without times. Null if it has been erased.</param>
/// <param name="Expires">Whether a date expires at the rule's end.</param>
/// <param name="LastOriginal">The <see cref="RepeatDate.Original"/> of the last date that the series has.</param>
public sealed record MessageSeries(RepeatRule Rule, NotificationContent? Content, bool Expires, DateTime LastOriginal);

/// <summary>Dates to add to a series, and the rule that gives them.</summary>
/// <param name="Dates">When each message is sent and when it expires, in order. There is at least one.</param>
public sealed record SeriesPlan(RepeatRule Rule, IReadOnlyList<RepeatDate> Dates)
{
    /// <summary>Whether the rule is the stored one. Otherwise it replaces that.</summary>
    public bool ContinuesRule { get; init; }

    /// <inheritdoc cref="MessageSeries.Expires"/>
    public bool Expires { get; init; } = true;
}
