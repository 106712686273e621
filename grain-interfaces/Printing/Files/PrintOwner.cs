namespace Actors.Printing;

/// <summary>A member who is allowed to print. The surname, union number and student number are in uppercase.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.owner")]
public sealed record PrintOwner(long Id, string Surname, string? UnionNumber, string? StudentNumber);
