namespace Actors.Api.Tallying.Sources;

/// <summary>An attendee to whom a bulk action was not applied, or for whom its result is not known.</summary>
/// <param name="Name">The attendee's name, or the masked UUID if there is none.</param>
public sealed record BulkRefusal(Guid Uuid, string Name, bool IsErased, LocalizableText Reason)
{
    /// <param name="names">See <see cref="BulkActionClient.ReadNamesAsync"/>.</param>
    internal static BulkRefusal Create(Guid id, Dictionary<Guid, string?> names, LocalizableText reason)
    {
        var exists = names.TryGetValue(id, out var name);
        return new(id, name ?? new MaskedUuid(id).ToString(), IsErased: exists && name is null, reason);
    }
}
