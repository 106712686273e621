namespace Actors.Printing;

/// <summary>A member to add. The surname and the numbers are in uppercase.</summary>
public sealed record NewMember(string Surname, string? UnionNumber, string? StudentNumber);
