namespace Actors.Printing;

/// <summary>An additional interface of a print file's grain, for erasures.</summary>
[Alias("actors.printing.file-admin"), Orleans.CodeGeneration.Version(1)]
public interface IPrintFileAdminGrain : IGrainWithStringKey
{
    /// <summary>Deletes the file, even an expired one, unless the PIN now belongs to another owner's file.</summary>
    [Alias("delete-if-owned-by"), Idempotent]
    Task DeleteIfOwnedByAsync(long member);
}
