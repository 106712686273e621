using System.Text.Json.Nodes;

namespace Actors.Meetings;

/// <summary>Computes how a request to reschedule a meeting changes its definition and those of its links.</summary>
internal sealed class MeetingMove
{
    private readonly DateTimeOffset? _previousStart;
    private readonly TimeSpan _previousDuration;

    public MeetingMove(MeetingDefinition current, RescheduleMeeting command, TimeZoneInfo zone)
    {
        var plan = MeetingPlan.Parse(current.Metadata, zone);
        _previousStart = plan.Start ?? current.NotBefore;
        _previousDuration = TimeSpan.FromMinutes(plan.DurationMinutes ?? MeetingPlan.DefaultDurationMinutes);

        // The metadata holds whole seconds. With a fraction, every repeated request would shift the other times again.
        var seconds = (command.Start ?? _previousStart)?.ToUnixTimeSeconds()
            ?? throw new ArgumentException("The meeting has no start to keep.", nameof(command));
        Start =
            _previousStart is { } previous && previous.ToUnixTimeSeconds() == seconds
                ? previous
                : DateTimeOffset.FromUnixTimeSeconds(seconds);
        End = Start.AddMinutes(command.DurationMinutes ?? plan.DurationMinutes ?? MeetingPlan.DefaultDurationMinutes);

        // If the opening time serves as the start, keep it so. A start in the metadata would override the different
        // times that personal links can have.
        var startsWhenItOpens = plan.Start is null && current.NotBefore is not null && command.NotBefore is null;
        ChangesRecording = command.AllowsRecording is { } allows && allows != current.AllowsRecording();
        Content = current with
        {
            Name = command.Name ?? current.Name,
            WaitsForAgent = command.WaitsForAgent ?? current.WaitsForAgent,
            CreateParameters = ChangesRecording ? ToggleRecording(current) : current.CreateParameters,
            Metadata = UpdateMetadata(
                current.Metadata,
                startsWhenItOpens || Start == plan.Start ? null : Start,
                command
            ),
            NotBefore = command.NotBefore ?? Shift(current.NotBefore, _previousStart),
            NotAfter = command.NotAfter ?? ShiftClosingTime(current.NotAfter, _previousStart),
        };

        var next = MeetingPlan.Parse(Content.Metadata, zone);
        ChangesInvitation =
            ChangesStart
            || ChangesRecording
            || next.DurationMinutes != plan.DurationMinutes
            || next.Venue != plan.Venue
            || Content.Name != current.Name
            || !next.ItemsToPrepare.SequenceEqual(plan.ItemsToPrepare, StringComparer.Ordinal);
        ChangesTimes =
            ChangesStart
            || next.DurationMinutes != plan.DurationMinutes
            || Content.NotBefore != current.NotBefore
            || Content.NotAfter != current.NotAfter;
        ChangesAnything = ChangesInvitation || ChangesTimes || Content.WaitsForAgent != current.WaitsForAgent;
    }

    /// <summary>The meeting's new definition.</summary>
    public MeetingDefinition Content { get; }

    public DateTimeOffset Start { get; }

    public DateTimeOffset End { get; }

    public bool ChangesStart => Start != _previousStart;

    /// <summary>Whether anything changes that invitations show.</summary>
    public bool ChangesInvitation { get; }

    public bool ChangesTimes { get; }

    public bool ChangesRecording { get; }

    public bool ChangesAnything { get; }

    public bool ClosesTooEarly => Content.NotAfter < Start || Content.NotAfter < Content.NotBefore;

    public bool OpensTooLate => Content.NotBefore >= End;

    /// <summary>Returns why the meeting cannot be moved, or null. A request that changes nothing is accepted.</summary>
    /// <remarks>The texts of a past meeting can be corrected.</remarks>
    public RescheduleStatus? FindObstacle(DateTimeOffset now) =>
        this switch
        {
            { ChangesAnything: false } => null,
            _ when End <= now => ChangesTimes || ChangesRecording ? RescheduleStatus.InThePast : null,
            { ClosesTooEarly: true } => RescheduleStatus.ClosesTooEarly,
            { OpensTooLate: true } => RescheduleStatus.OpensTooLate,
            _ => null,
        };

    /// <summary>Returns a link's definition with its period of validity shifted along with the start.</summary>
    public LinkDefinition Apply(LinkDefinition link)
    {
        var previousStart = _previousStart ?? link.NotBefore;
        return link with
        {
            NotBefore = Shift(link.NotBefore, previousStart),
            NotAfter = ShiftClosingTime(link.NotAfter, previousStart),
        };
    }

    /// <summary>Returns the moved link, with a pending email and push if its invitation changes.</summary>
    public StoredLink Apply(StoredLink link, DateTimeOffset now)
    {
        if (link.Revoked is not null)
        {
            return link;
        }

        var content = Apply(link.Content);
        var moved = ChangesStart ? link.Move(content) : link.Extend(content.NotAfter);
        if (ChangesInvitation)
        {
            moved = ChangesStart
                ? moved.AddNotice(PushKind.Moved, now, _previousStart)
                : moved.AddNotice(PushKind.Changed, now);
        }

        return ChangesInvitation && End > now && !moved.HasExpired(now) ? moved.AnnounceChange(now) : moved;
    }

    private static ImmutableArray<MeetingParameter> ToggleRecording(MeetingDefinition meeting) =>
        meeting
            .CreateParameters.RemoveAll(parameter => parameter.Name is "record")
            .Add(new("record", meeting.AllowsRecording() ? "false" : "true"))
            .Sort((left, right) => string.CompareOrdinal(left.Name, right.Name));

    private static string UpdateMetadata(string json, DateTimeOffset? start, RescheduleMeeting command)
    {
        var metadata = JsonNode.Parse(json)!.AsObject();
        if (start is not null)
        {
            metadata["start"] = Times.Format(start);
        }

        if (command.DurationMinutes is { } minutes)
        {
            metadata["duration"] = minutes;
        }

        if (command.Venue is "")
        {
            metadata.Remove("place");
        }
        else if (command.Venue is not null)
        {
            metadata["place"] = command.Venue;
        }

        if (command.ItemsToPrepare is { } items)
        {
            metadata["prepare"] = JsonSerializer.SerializeToNode(items);
        }

        return metadata.ToJsonString();
    }

    /// <summary>
    /// Shifts the time at which links expire. Links that covered the whole meeting still do so if it becomes longer.
    /// Without a previous start there is no distance to keep, so only keep joining possible.
    /// </summary>
    private DateTimeOffset? ShiftClosingTime(DateTimeOffset? time, DateTimeOffset? previousStart)
    {
        var shifted = Shift(time, previousStart);
        var mustCoverMeeting = previousStart is null || time - previousStart >= _previousDuration;
        return mustCoverMeeting && shifted < End ? End : shifted;
    }

    /// <summary>Keeps a time's distance from the start. It is clamped, because 9999-12-31 means never.</summary>
    private DateTimeOffset? Shift(DateTimeOffset? time, DateTimeOffset? previousStart)
    {
        if (time is not { } known || previousStart is not { } previous)
        {
            return time;
        }

        var ticks = known.UtcTicks + (Start - previous).Ticks;
        var clamped = Math.Clamp(ticks, DateTimeOffset.UnixEpoch.UtcTicks, DateTimeOffset.MaxValue.UtcTicks);
        return new DateTimeOffset(clamped, TimeSpan.Zero);
    }
}
