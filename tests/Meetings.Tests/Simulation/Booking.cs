namespace Actors.Meetings.Tests.Simulation;

/// <summary>What has become of a meeting.</summary>
internal enum BookingState
{
    Open,
    Closed,
    Cancelled,
    Erased,
    Expired,
}

/// <summary>What the organisers were told about a meeting, and what people did in it.</summary>
/// <param name="FirstStart">The start in the request that created it.</param>
internal sealed record Booking(Topic Topic, string Id, DateTimeOffset FirstStart, string GuestUrl, string HostUrl)
{
    public const int FirstMinutes = 30;

    /// <summary>The shared link for hosts, as the organisers last read it.</summary>
    public string HostUrl { get; set; } = HostUrl;

    /// <summary>The shared links for hosts that have been replaced.</summary>
    public ImmutableHashSet<string> FormerHostUrls { get; set; } = [];

    public BookingState State { get; set; }

    public string Subject { get; set; } = $"{Topic}";

    public DateTimeOffset Start { get; set; } = FirstStart;

    /// <summary>How many times its start has changed.</summary>
    public int Moves { get; set; }

    /// <summary>When an organiser last edited it.</summary>
    public DateTimeOffset? EditedAt { get; set; }

    /// <summary>Whether its texts were changed after its end, so that a waiting email keeps the former ones.</summary>
    public bool IsCorrected { get; set; }

    public int Minutes { get; set; } = FirstMinutes;

    public string Place { get; set; } = "";

    public bool AllowsRecording { get; set; } = true;

    public bool IsInvitationOnly { get; set; }

    /// <summary>When it was closed, cancelled or erased.</summary>
    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>When it was last created, changed or seen running.</summary>
    public DateTimeOffset UsedAt { get; set; }

    /// <summary>Whether a guest may have joined since its start last changed.</summary>
    public bool MayBeHeld { get; set; }

    /// <summary>The names of the people who have joined and are not erased, and whether each is a guest.</summary>
    public ImmutableDictionary<string, bool> Attendees { get; set; } = [];

    /// <summary>How many of its recordings a step had a reason to delete.</summary>
    public int DeletableRecordings { get; set; }

    /// <summary>How many of its recordings must be deleted once BigBlueButton allows it.</summary>
    public int DoomedRecordings { get; set; }

    /// <summary>When it last had a conference, a failing server or a new reason to delete recordings.</summary>
    public DateTimeOffset QuietSince { get; set; }

    /// <summary>What staff saw after the last step.</summary>
    public List<JsonNode> Recordings { get; set; } = [];

    /// <summary>The start that the meeting had when a guest last came in its hours.</summary>
    public DateTimeOffset? GuestCameTo { get; private set; }

    public DateTimeOffset? HostCameTo { get; private set; }

    /// <summary>The start that the meeting had when Actors was last down or suspended in its hours.</summary>
    public DateTimeOffset? UnwatchedStart { get; set; }

    /// <summary>The outcome that staff saw after the last step, or an empty string.</summary>
    public string Outcome { get; set; } = "";

    public DateTimeOffset End => Start.AddMinutes(Minutes);

    public bool IsOpen => State is BookingState.Open;

    public bool Exists => State is not (BookingState.Erased or BookingState.Expired);

    public void RecordArrival(bool isGuest, DateTimeOffset now)
    {
        if (now > Start.AddMinutes(-10) && now < End)
        {
            GuestCameTo = isGuest ? Start : GuestCameTo;
            HostCameTo = isGuest ? HostCameTo : Start;
        }
    }

    public string GetPath(bool viaPasserelle = false) =>
        viaPasserelle ? $"/bbb/visio/meeting/{Id}" : $"/api/meetings/{Id}";
}
