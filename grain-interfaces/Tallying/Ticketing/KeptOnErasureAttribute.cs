namespace Actors.Tallying;

/// <summary>
/// Marks a field of a ticket that does not describe a person. Tests require every other field to be removed by an
/// erasure and by a transfer, so that no field outlives its holder by oversight.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class KeptOnErasureAttribute : Attribute;
