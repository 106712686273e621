namespace Actors.ApiKit.Simulation;

/// <summary>
/// Marks an enum that names a world's people or records. The search prefers the one that was used last.
/// </summary>
[AttributeUsage(AttributeTargets.Enum)]
internal sealed class SubjectAttribute : Attribute;
