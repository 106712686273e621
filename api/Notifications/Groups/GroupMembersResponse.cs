using System.Text.Json.Serialization;

namespace Actors.Api.Notifications;

/// <summary>The members of a group.</summary>
/// <param name="Users">
/// A page of user IDs. Present only in the response to GET. Pass the last ID as <c>after</c> to get the next page.
/// </param>
/// <param name="Count">The total number of members.</param>
internal sealed record GroupMembersResponse(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Users,
    int Count
);
