using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>The result for one walk-in.</summary>
/// <param name="Outcome"><c>issued</c>, <c>rejected</c>, or <c>unconfirmed</c> if the reader must try again.</param>
/// <param name="Code">Why the walk-in was rejected, or what was left out of an issued one. Otherwise null.</param>
internal sealed record WalkInOutcome(
    string Outcome,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Code = null
)
{
    public static WalkInOutcome Unconfirmed { get; } = new("unconfirmed");

    public static WalkInOutcome Reject(string code) => new("rejected", code);

    /// <param name="warning">The code to report if the walk-in was issued, or null.</param>
    public static WalkInOutcome FromStatus(IssueWalkInStatus status, string? warning) =>
        status switch
        {
            IssueWalkInStatus.Issued => new("issued", warning),
            IssueWalkInStatus.IssuedWithoutMail => new("issued", "too_many_mails"),
            IssueWalkInStatus.NotAllowed => Reject("walk_ins_not_allowed"),
            IssueWalkInStatus.UuidInUse => Reject("uuid_in_use"),
            IssueWalkInStatus.TooMany => Reject("too_many_walk_ins"),
            IssueWalkInStatus.Voided => Reject("walk_in_voided"),
            _ => Unconfirmed,
        };
}
