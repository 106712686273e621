namespace Actors.Printing;

/// <summary>An import that is running or was interrupted. The counts are those of the members that it changes.</summary>
public sealed record UnfinishedMemberImport(DateTimeOffset StartedAt, int Saved, int Total);
