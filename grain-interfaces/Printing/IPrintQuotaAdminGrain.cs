namespace Actors.Printing;

/// <summary>An additional interface of a member's quota grain, for erasures.</summary>
[Alias("actors.printing.quota-admin"), Orleans.CodeGeneration.Version(1)]
public interface IPrintQuotaAdminGrain : IGrainWithStringKey
{
    /// <summary>Deletes the member's limit, grants and reservations.</summary>
    [Alias("erase"), Idempotent]
    Task EraseAsync();
}
