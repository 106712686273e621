namespace Actors.Permits;

/// <summary>Undoes an import of permits. The key is the import's ID.</summary>
[Alias("actors.permits.undo")]
public interface IPermitUndoGrain : IImportUndoGrain;
