namespace Actors.Tallying.Sources;

/// <summary>The parameters of a bulk action. They are stored, so they must not describe a person or a search.</summary>
/// <param name="Zone">The ID of the zone of a check-in or check-out.</param>
/// <param name="Type">The ID of the new ticket type, or an empty string to remove the type.</param>
/// <param name="SessionId">The new session, or <see cref="Guid.Empty"/> to leave it for <paramref name="Scope"/>.</param>
/// <param name="Scope">Without <paramref name="SessionId"/>, only tickets for which no one has chosen get it.</param>
/// <param name="KeepsStart">Whether each ticket keeps its own start, in place of that of the validity.</param>
/// <param name="KeepsEnd">The same for the end.</param>
public sealed record BulkCommand(
    BulkActionKind Kind,
    string Zone = Tallying.Zone.MainId,
    string? Type = null,
    OwnValidity? Validity = null,
    ImportToUndo? Import = null,
    Guid? SessionId = null,
    SessionScope? Scope = null,
    bool KeepsStart = false,
    bool KeepsEnd = false
);

/// <summary>An import, and the settings that it had changed when its undo was requested.</summary>
/// <param name="AddedTypes">The IDs and names of its ticket types that still existed.</param>
/// <param name="RestoresBarcodeSetting">Whether the caller may put that setting back. Null if it is as before.</param>
public sealed record ImportToUndo(Guid Id, TextPair[] AddedTypes, bool? RestoresBarcodeSetting);
