namespace Actors.Notifications.Tests.Simulation;

/// <summary>A message or one date of a series, as its author wrote it and was told.</summary>
internal sealed record Message(string Reference, Audience To, Senders Sender, string Title, DateTimeOffset Due)
{
    /// <summary>The order of writing. It names the message, because some references differ in a replay.</summary>
    public int Number { get; init; }

    /// <summary>The ID, if the portal chose it.</summary>
    public string? Id { get; init; }

    public string? TopicId { get; init; }

    /// <summary>The name that the topic had when the message was sent.</summary>
    public string? TopicName { get; init; }

    public string Body { get; init; } = "";

    public string? Link { get; init; }

    public bool IsUrgent { get; init; }

    /// <summary>Whether it has the one <c>topic</c> that the portal uses, by which a newer message replaces it.</summary>
    public bool HasTopic { get; init; }

    public DateTimeOffset? ValidTo { get; init; }

    public TimeSpan TimeToLive { get; init; } = TimeSpan.FromDays(1);

    public DateTimeOffset WrittenAt { get; init; }

    /// <summary>The recipients that the message names, without those who were erased.</summary>
    public ImmutableArray<Person> Users { get; init; } =
        To switch
        {
            Audience.ToAda => [Person.Ada],
            Audience.ToBob => [Person.Bob],
            Audience.ToBoth => [Person.Ada, Person.Bob],
            _ => [],
        };

    /// <summary>The only device of a test notification.</summary>
    public string? TestedDevice { get; init; }

    public bool IsFromPublik { get; init; }

    public string? Series { get; init; }

    /// <summary>Whether staff changed the text of only this date.</summary>
    public bool HasOwnText { get; init; }

    /// <summary>Whether staff changed the day of only this date.</summary>
    public bool HasOwnDay { get; init; }

    /// <summary>Whether staff changed the time of day of only this date.</summary>
    public bool HasOwnTime { get; init; }

    /// <summary>The time of day that staff typed, if the clocks skip it on this date.</summary>
    public TimeSpan? SkippedTime { get; init; }

    public bool HasStarted { get; init; }

    public bool IsStopped { get; init; }

    public bool IsWithdrawn { get; init; }

    /// <summary>Whether it was sent after the restored backup, which therefore lacks its outcome.</summary>
    public bool IsOutcomeLost { get; init; }

    public bool IsPublic => To is Audience.ToEveryone or Audience.ToBins or Audience.ToRoads;

    public bool IsScheduled => !HasStarted && !IsStopped;

    /// <summary>The end of the attempts to deliver it.</summary>
    public DateTimeOffset ExpiresAt => ValidTo < Due + TimeToLive ? ValidTo.Value : Due + TimeToLive;

    /// <summary>Returns the local time that staff chose for it.</summary>
    public DateTime GetTypedTime(TimeZoneInfo zone) =>
        (zone.ToLocalTime(Due).Date + SkippedTime) ?? zone.ToLocalTime(Due);

    public Message WithTypedTime(DateTime local, TimeZoneInfo zone) =>
        this with
        {
            Due = zone.ToInstant(local),
            SkippedTime = zone.IsInvalidTime(local) ? local.TimeOfDay : null,
        };

    public bool IsValidAt(DateTimeOffset time) => ValidTo is null || time < ValidTo;

    public override string ToString() => $"message {Number} ({Title} {To}, due {Due:u})";
}
