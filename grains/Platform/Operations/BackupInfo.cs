namespace Actors.Operations;

/// <summary>When the last backup was made, and by whom.</summary>
public sealed record BackupInfo(DateTimeOffset At, string By);
