namespace Actors.Importing;

/// <summary>A possible answer to an <see cref="ImportQuestion"/>.</summary>
/// <param name="Value">The answer as it is written in the API.</param>
public sealed record ImportChoice(string Value, LocalizableText Label);
