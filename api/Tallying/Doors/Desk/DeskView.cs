namespace Actors.Api.Tallying.Doors;

/// <summary>What the check-in desk needs to know about a campaign.</summary>
public sealed record DeskView(string Slug, string Name, IReadOnlyList<DeskLabel> Zones, IReadOnlyList<DeskLabel> Types);

/// <summary>A zone or a ticket type, without its rules.</summary>
/// <param name="Name">The name, or null if it has none.</param>
public sealed record DeskLabel(string Id, string? Name);
