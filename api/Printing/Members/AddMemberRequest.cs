namespace Actors.Api.Printing;

/// <summary>A member's details. A union number, a student number or both are required.</summary>
public sealed record AddMemberRequest(
    [property: Required, StringLength(MemberEndpoints.MaxTextLength)] string Surname,
    [property: StringLength(MemberEndpoints.MaxTextLength)] string? UnionNumber = null,
    [property: StringLength(MemberEndpoints.MaxTextLength)] string? StudentNumber = null
);
