namespace Actors.Tallying;

/// <summary>The command to issue a certificate for a visitor who was added on a reader.</summary>
/// <param name="Reader">The UUID of the reader that added the visitor.</param>
/// <param name="Email">A valid email address, or null.</param>
/// <param name="Type">The ID of the ticket type, or null. The type does not have to exist.</param>
/// <param name="SendsMail">Whether to email the ticket. The campaign must then have a mail template.</param>
/// <param name="IsCancelled">Whether the reader has taken the walk-in back, which revokes its certificate.</param>
/// <param name="SessionId">The session that the visitor came for, or null. It does not have to exist.</param>
/// <param name="VisitedAt">The corrected time of the visit, or null for now.</param>
/// <param name="NeedsSession">Whether the ticket ends within hours if it gets no session.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.issue-walk-in")]
public sealed record IssueWalkIn(
    string Campaign,
    Guid Reader,
    string Name,
    string? Email = null,
    string? Type = null,
    bool SendsMail = false,
    bool IsCancelled = false,
    Guid? SessionId = null,
    DateTimeOffset? VisitedAt = null,
    bool NeedsSession = false
)
{
    /// <summary>How long a walk-in's ticket is valid if it needs a session and none is running.</summary>
    public const int HoursWithoutSession = 12;
}
