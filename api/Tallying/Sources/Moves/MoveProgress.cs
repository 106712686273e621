using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Sources;

/// <summary>The state of a campaign's latest move.</summary>
/// <param name="IsRunning">Whether certificates or readers are still being moved.</param>
/// <param name="OutdatedTickets">The number of tickets emailed with other times, or null while it runs.</param>
/// <param name="TicketsWithoutAddress">The number of tickets that no email reaches, or null while it runs.</param>
public sealed record MoveProgress(bool IsRunning, int? OutdatedTickets, int? TicketsWithoutAddress)
{
    /// <summary>Who gets an email. It is only in the response to a move that notifies.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NoticeAudience? Audience { get; init; }

    /// <summary>The progress that the console shows while the move runs.</summary>
    internal WorkProgress? Work { get; init; }
}
