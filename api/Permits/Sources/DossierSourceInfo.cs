namespace Actors.Api.Permits;

/// <summary>The settings of the dossier source, without its token.</summary>
/// <param name="UsesKinto">Whether <c>DS_API</c> is set, so that the source from the console is ignored.</param>
/// <param name="Address">The address of démarche numérique, or null if no procedure is connected.</param>
internal sealed record DossierSourceInfo(bool UsesKinto, string? Address, int? ProcedureNumber, DossierMapping Mapping);
