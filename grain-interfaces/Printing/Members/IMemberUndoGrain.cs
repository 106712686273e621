namespace Actors.Printing;

/// <summary>Undoes an import of members. The key is the import's ID.</summary>
[Alias("actors.printing.undo")]
public interface IMemberUndoGrain : IImportUndoGrain;
