namespace Actors.Api.Printing;

/// <summary>A member to add, with at least one of the two numbers.</summary>
public sealed record AddMember(
    [property: Required, StringLength(MemberEndpoints.MaxTextLength)] string Surname,
    [property: StringLength(MemberEndpoints.MaxTextLength)] string? UnionNumber = null,
    [property: StringLength(MemberEndpoints.MaxTextLength)] string? StudentNumber = null
);
