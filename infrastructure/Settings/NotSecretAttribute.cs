namespace Actors.Settings;

/// <summary>
/// Marks a string, list or URL setting whose value administrators may see. Without this attribute the value is masked,
/// except for the scheme and host of a URL.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class NotSecretAttribute : Attribute;
