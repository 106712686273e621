namespace Actors.Api.Permits;

/// <summary>An import line whose dossier key already appeared on line <paramref name="FirstLine"/>.</summary>
internal sealed record RepeatedImportLine(int Line, string DossierId, int FirstLine);
