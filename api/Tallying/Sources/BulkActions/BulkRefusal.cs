namespace Actors.Api.Tallying.Sources;

/// <summary>An attendee to whom a bulk action was not applied, or for whom its result is not known.</summary>
/// <param name="Name">The attendee's name, or the masked UUID if there is none.</param>
public sealed record BulkRefusal(Guid Uuid, string Name, bool IsErased, LocalizableText Reason);
