namespace Actors;

/// <summary>
/// Marks a grain method that must not be retried, because a second call would repeat its effect or return a different
/// result. If a silo fails or leaves during such a call, the API process responds with 503 instead of retrying.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class AtMostOnceAttribute : Attribute;
