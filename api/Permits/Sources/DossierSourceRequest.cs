namespace Actors.Api.Permits;

/// <summary>The settings of the dossier source, as they were entered.</summary>
/// <param name="Address">The address of démarche numérique. It is required with a procedure.</param>
/// <param name="ProcedureNumber">The procedure in démarche numérique, or null for no source.</param>
/// <param name="Token">The API token. Omit it or leave it empty to keep the stored one, for the same address.</param>
internal sealed record DossierSourceRequest(
    DossierMapping Mapping,
    string? Address = null,
    int? ProcedureNumber = null,
    string? Token = null
)
{
    /// <summary>Describes the request without its token.</summary>
    public override string ToString() => ProcedureNumber is null ? "" : $"procedure {ProcedureNumber}";
}
