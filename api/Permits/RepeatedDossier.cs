namespace Actors.Api.Permits;

/// <summary>An import line that has the same key as the line <paramref name="FirstLine"/>.</summary>
internal sealed record RepeatedDossier(int Line, string Key, int FirstLine);
