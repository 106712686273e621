namespace Actors.Printing;

/// <summary>A member who can own files. The surname and the numbers are in uppercase.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.owner")]
public sealed record PrintOwner(long Id, string Surname, string? UnionNumber, string? StudentNumber);
