namespace Actors.Tallying.Events;

/// <summary>SQL conditions for the passages (admitted entries and exits) in <c>tally_event</c>.</summary>
/// <remarks>
/// The column <c>passage</c> holds the event type of a passage, and is null for all other rows. It is cleared after an
/// undo, but not in the same transaction. Queries must therefore also apply <see cref="IsNotUndone"/>.
/// </remarks>
public static class PassageSql
{
    public const int Entry = (int)TallyEventType.Seen;
    public const int Exit = (int)TallyEventType.Exit;
    public const int Undo = (int)TallyEventType.Undo;
    public const int Amend = (int)TallyEventType.Amend;

    /// <summary>
    /// Returns the condition that no undo cancels a row. The query needs the parameter <c>@staff</c>, which is
    /// <see cref="Guid.Empty"/>.
    /// </summary>
    /// <param name="row">The row's alias in the query.</param>
    public static string IsNotUndone(string row) =>
        $"""
            NOT EXISTS (SELECT 1 FROM tally_event undo
              WHERE undo.related_event = {row}.event_id AND undo.certificate = {row}.certificate AND undo.type = {Undo}
                AND (undo.reader = {row}.reader OR undo.reader = @staff))
            """;
}
