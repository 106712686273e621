namespace Actors.Importing;

/// <summary>A stored record that the user should review after an import.</summary>
/// <param name="Details">A summary for display, such as the email address.</param>
public sealed record ExistingRecord(Guid Id, string Name, string Details);
