namespace Actors.Printing;

/// <summary>A member to add. The surname, union number and student number are in uppercase.</summary>
public sealed record NewMember(string Surname, string? UnionNumber, string? StudentNumber);
