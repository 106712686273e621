namespace Actors.Settings;

/// <summary>Marks a partner's URL that may be configured without <c>https://</c>.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class HttpsByDefaultAttribute : Attribute;
