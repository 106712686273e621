namespace Actors.Importing;

/// <summary>A value that an import replaces. No value is an empty string.</summary>
public sealed record ImportChange(LocalizableText Field, string Old, string New);
