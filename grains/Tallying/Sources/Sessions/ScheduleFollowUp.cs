namespace Actors.Tallying.Sources;

/// <summary>A pass over the tickets that a move or a call-off affects.</summary>
/// <param name="Session">The session as it is after the change, or null if the whole event is called off.</param>
/// <param name="Text">What the organiser adds to the emails, or null.</param>
/// <param name="RepeatAt">When the pass is due, or null for the first, which is due at once.</param>
/// <param name="IsNoticeDue">Whether the email about a move still has to be requested.</param>
internal sealed record ScheduleFollowUp(
    EventSession? Session,
    string? Text,
    DateTimeOffset? RepeatAt,
    bool IsNoticeDue = false
)
{
    /// <inheritdoc cref="ScheduleNotice.CallOffId"/>
    public Guid? CallOffId { get; init; }

    /// <inheritdoc cref="SessionChange.NotifiesNotChosen"/>
    public bool NotifiesNotChosen { get; init; }

    /// <summary>Whether this pass finds the audience of a whole call-off. The others only add late tickets.</summary>
    public bool StartsCallOff => RepeatAt is null && Session is not null && (CallOffId ?? Session.Id) == Session.Id;

    public bool IsCallOff => Session is not { IsCalledOff: false };

    public ScheduleNotice ToNotice(string site) =>
        new(
            IsCallOff ? ScheduleNoticeKind.CalledOff : ScheduleNoticeKind.Moved,
            Session?.Id,
            Session?.Revision ?? 0,
            site,
            Text
        )
        {
            CallOffId = CallOffId,
        };
}
