namespace Actors.Permits;

/// <summary>Identifies a permit in a webhook event.</summary>
/// <param name="Id">The ID for <c>GET /api/permits/{id}</c>, which is also that of the permit's dossier.</param>
/// <param name="Number">The number on the holder's sheet.</param>
/// <param name="Reference">The office's own identifier of an entered or imported permit, or null.</param>
public sealed record PermitIds(string Id, long Number, string? Reference);
