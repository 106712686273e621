namespace Actors.Notifications;

/// <summary>A row of <c>push_delivery</c>, limited to <see cref="Columns"/>.</summary>
internal record DeliveryInfoRow
{
    public const string Columns =
        "notification, user_id, device, state, attempts, last_status, last_attempt, shown_at, last_reason";

    public required string Notification { get; init; }

    public required string UserId { get; init; }

    public required string Device { get; init; }

    public required DeliveryState State { get; init; }

    public required int Attempts { get; init; }

    public required int? LastStatus { get; init; }

    public required DateTimeOffset? LastAttempt { get; init; }

    public required DateTimeOffset? ShownAt { get; init; }

    public required string? LastReason { get; init; }

    public DeliveryInfo ToInfo() =>
        new(Notification, UserId, Device, State, Attempts, LastStatus, LastAttempt, ShownAt, LastReason);
}
