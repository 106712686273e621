namespace Actors.Meetings;

/// <summary>The data for one invitation, reminder or cancellation email.</summary>
/// <param name="LinkNumber">The link's number within the meeting.</param>
/// <param name="CalendarId">Identifies the calendar event within the meeting.</param>
/// <param name="Sequence">The revision number of the calendar event (RFC 5545, section 3.8.7.4).</param>
/// <param name="Link">The personal link, which holds the recipient's name and email address.</param>
/// <param name="LinkCreatedAt">When the link was created.</param>
/// <param name="RequestedAt">When the invitation was requested, the meeting changed or the link was revoked.</param>
/// <param name="IsUpdate">Whether the email announces a change.</param>
/// <param name="GuestNames">Empty unless the email is for a host.</param>
internal sealed record Invitation(
    Guid Meeting,
    int LinkNumber,
    string CalendarId,
    int Sequence,
    bool IsCancelled,
    MeetingDefinition Content,
    LinkDefinition Link,
    DateTimeOffset LinkCreatedAt,
    DateTimeOffset RequestedAt,
    string Url,
    bool IsUpdate = false,
    bool IsOneOfMany = false,
    string HostNames = "",
    bool IsRenewed = false,
    string GuestNames = ""
)
{
    /// <summary>Whether the email repeats the invitation the day before the start.</summary>
    public bool IsReminder { get; init; }

    /// <summary>The page on which the guest can decline, or null if that is not possible.</summary>
    public string? DeclineUrl { get; init; }

    /// <summary>The hosts who hold the meeting after this host's link was revoked, or an empty string.</summary>
    public string RemainingHosts { get; init; } = "";

    public string? CancellationReason { get; init; }

    /// <summary>Whether the meeting was moved. The recipient may know only an earlier date.</summary>
    public bool WasMoved { get; init; }

    /// <summary>The subject with the guests, so that a host can tell appointments apart.</summary>
    public string Title => GuestNames.Length == 0 ? Content.Name : $"{Content.Name} – {GuestNames}";

    /// <summary>The people whom the recipient meets, or an empty string.</summary>
    public string OtherNames => string.Join(", ", new[] { HostNames, GuestNames }.Where(names => names.Length > 0));
}
