namespace Actors.Api.StaffConsole.Administration;

/// <summary>A phrase and the audited actions that it describes.</summary>
/// <remarks>Keep the pattern of a renamed action, because stored entries still have the old name.</remarks>
/// <param name="Patterns">
/// Each is an HTTP method with a whole path, in which <c>*</c> matches one segment, or the name of a console action.
/// A name that several services use is followed by the beginning of its page's path.
/// </param>
public sealed record AuditPhrase(LocalizableText Text, params string[] Patterns);
