namespace Actors;

/// <summary>
/// A grain's method that would do more, or answer otherwise, the second time. When a silo leaves or dies, servers repeat the calls
/// that were under way; these they answer with 503 instead.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class AtMostOnceAttribute : Attribute;
