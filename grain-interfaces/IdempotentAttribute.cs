namespace Actors;

/// <summary>
/// Marks a grain method that is safe to call twice with the same arguments. The API process retries such a call when
/// a silo fails or leaves before it responds. Every grain method has either this attribute or
/// <see cref="AtMostOnceAttribute"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class IdempotentAttribute : Attribute;
