namespace Actors.Api.Tallying.Doors;

/// <summary>The client that receives a list of scan events. It determines which events are listed, and how.</summary>
/// <param name="Reader">The reader's UUID, or an empty GUID for a push that several readers share.</param>
/// <param name="OnlyZone">The reader's default zone, or null if <see cref="SyncDialect.ListsAllZones"/>.</param>
internal readonly record struct SyncRecipient(Guid Reader, SyncDialect Dialect, string? OnlyZone)
{
    public static SyncRecipient Create(Guid reader, SyncDialect dialect, SyncOutcome outcome) =>
        new(reader, dialect, dialect.ListsAllZones ? null : outcome.Zone ?? Zone.MainId);
}
