namespace Actors.Permits;

/// <summary>Returns references to the permit grains. See <see cref="GrainKeys"/> for the key format.</summary>
public static class PermitsGrainKeys
{
    /// <summary>Gets a dossier by its key in the source system, in the form <c>{procedure}-{dossier}</c>.</summary>
    public static IDossierGrain GetDossierGrain(this IGrainFactory grains, string key) =>
        grains.GetGrainCached<IDossierGrain>("dossier:" + key);

    public static IPermitUndoGrain GetPermitUndoGrain(this IGrainFactory grains, Guid importId) =>
        grains.GetGrainCached<IPermitUndoGrain>($"import:{importId:N}");

    public static IPermitJobGrain GetPermitJobGrain(this IGrainFactory grains, string name) =>
        grains.GetGrainCached<IPermitJobGrain>("schedule:" + name);

    public static IReportGrain GetReportGrain(this IGrainFactory grains, ReportKey key) =>
        grains.GetGrainCached<IReportGrain>(key.ToString());
}
