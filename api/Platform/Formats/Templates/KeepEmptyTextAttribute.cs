namespace Actors.Api.Formats;

/// <summary>Marks a property for which an empty string has a meaning, so that it does not count as omitted.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class KeepEmptyTextAttribute : Attribute;
