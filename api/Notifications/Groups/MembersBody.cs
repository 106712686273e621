using System.Text.Json.Serialization;

namespace Actors.Api.Notifications;

/// <summary>The members of a group.</summary>
/// <param name="Users">A page of user ids, only when listing. Pass the last one as <c>after</c> to continue.</param>
/// <param name="Count">The total number of members.</param>
internal sealed record MembersBody(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<string>? Users,
    int Count
);
