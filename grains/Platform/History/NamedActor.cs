namespace Actors;

/// <summary>Who made a change.</summary>
/// <param name="Name">The name of the staff member or API key. Null for other kinds, and once it is erased.</param>
/// <param name="Via">The operation of which the change was a part, or null.</param>
public sealed record NamedActor(ActorKind Kind, string? Name, ParentOperation? Via);
