namespace Actors.Api.StaffConsole.Administration;

/// <summary>An audit entry in words. It is derived when the entry is shown, so it also covers older entries.</summary>
/// <param name="Actor">The caller's name without the ID, or empty.</param>
/// <param name="Subject">What the action was about, or empty.</param>
/// <param name="Repeats">The number of further events that a summary row counts, or 0.</param>
internal sealed record AuditDescription(string Actor, string Subject, long Repeats);
