namespace Actors.Api.Tallying.Doors;

/// <summary>A campaign at whose check-in desk the caller can work.</summary>
public sealed record DeskLine(string Slug, string Name);
