namespace Actors.Permits;

/// <summary>A command that creates or corrects a permit that has no dossier source.</summary>
/// <param name="MayReplace">Whether the values may replace those of an existing permit.</param>
/// <param name="ImportId">The import with which the change can be undone, or null.</param>
/// <param name="ImportSize">The number of permits that the import creates or changes.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.enter")]
public sealed record EnterPermit(PermitEntry Entry, bool MayReplace = false, Guid? ImportId = null, int ImportSize = 0);
